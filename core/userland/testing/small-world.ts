/**
 * A lab without members, for shell tests: hosts with real directories, services that only change state, and programs
 * that only print.
 */
import { NO_CONTROL_PLANE } from "../../contract/control-plane/state.ts";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Program } from "../../programs/program.ts";
import { CapturingTerminal } from "../terminal.ts";
import { procDirectoryOf } from "../process-list.ts";
import { ShellSession } from "../shell-session.ts";
import {
  type FaultRow,
  type JournalLine,
  type ShellHost,
  type ShellWorld,
  type UnitActivity,
  UnitError,
  type UnitStatus,
} from "../world.ts";
import { HostTree } from "../../hosts/files/host-tree.ts";
import { openOwners } from "../../hosts/files/host-owners.ts";
import { ETCD_VERSION } from "../../base/platform/etcd-versions.ts";
import { KUBERNETES_VERSION } from "../../base/platform/kubernetes-versions.ts";
import { confine } from "../../base/platform/confinement/roots.ts";
import { loopbackBook } from "./loopback-book.ts";

export interface SmallWorld extends ShellWorld {
  readonly directory: string;
  /** the recorded program calls, such as "etcdctl get a" */
  readonly calls: string[];
  /** adds a line to a host's journal */
  log(host: string, unit: string, text: string): void;
  remove(): void;
}

/** @param programs replacements for the default programs, which only print */
export function smallWorld(programs: Readonly<Record<string, Program>> = {}): SmallWorld {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), "quorum-shell-")));
  const calls: string[] = [];
  const owners: { close(): void }[] = [];
  const faults = new Map<string, FaultRow>();
  const listeners = new Map<string, Set<(line: JournalLine) => void>>();
  const lines = new Map<string, JournalLine[]>();
  const talk =
    (name: string): Program =>
    (io) => {
      calls.push(
        [`${io.env.ETCDCTL_API === undefined ? "" : `ETCDCTL_API=${io.env.ETCDCTL_API} `}${name}`, ...io.argv].join(
          " ",
        ),
      );
      io.stdout.write(`${name} ran\n`);
      return Promise.resolve(0);
    };
  const put = (id: string, text: string, amount = 0): FaultRow => {
    const row = { id, text, since: 0, amount };
    faults.set(id, row);
    return row;
  };
  const hosts = ["m1", "m2", "m3"].map((name, at) => host(name, at));

  function host(name: string, at: number): ShellHost {
    const root = join(directory, name);
    mkdirSync(root);
    const proc = procDirectoryOf(root, () => hosts[at]!);
    const files = new HostTree(root, (names) => proc.refresh(names));
    owners.push(openOwners(files, `${root}.owners`));
    for (const path of ["etc/etcd", "var/lib/etcd", "usr/local/bin", "usr/local/share/ca-certificates"])
      mkdirSync(join(root, path), { recursive: true });
    for (const path of ["root/etcdctl", "usr/local/bin/etcdctl"])
      writeFileSync(join(root, path), '#!/bin/sh\n/usr/bin/etcdctl "$@"\n', { mode: 0o755 });
    const units = new Map<string, UnitActivity>([
      ["etcd.service", "active"],
      ["kube-apiserver.service", "active"],
    ]);
    const find = (unit: string): string => {
      const full = unit.includes(".") ? unit : `${unit}.service`;
      if (!units.has(full)) throw new UnitError(5, `Unit ${full} not found.`);
      return full;
    };
    const turn = (unit: string, to: UnitActivity): Promise<void> => {
      try {
        units.set(find(unit), to);
        return Promise.resolve();
      } catch (error) {
        return Promise.reject(error as Error);
      }
    };
    const describe = (unit: string): UnitStatus => ({
      name: unit,
      description: unit,
      file: `/etc/systemd/system/${unit}`,
      enabled: true,
      activity: units.get(unit)!,
      substate: "running",
      since: 0,
      pid: 100,
      command: unit,
      statusText: "",
      result: "",
      stale: false,
    });
    return {
      name,
      hostname: name,
      address: `127.0.1.${at + 1}`,
      clientUrl: `http://127.0.1.${at + 1}:2379`,
      bootedAt: Date.now(),
      files,
      addressBook: loopbackBook,
      services: {
        list: () => [...units.keys()].map(describe),
        status: (unit) => describe(find(unit)),
        start: (unit) => turn(unit, "active"),
        stop: (unit) => turn(unit, "inactive"),
        restart: (unit) => turn(unit, "active"),
        reloadUnit: () => Promise.resolve(false),
        kill: () => undefined,
        setEnabled: () => [],
        setMasked: () => false,
        verify: (file) => ({ complaints: [], sound: true, programs: [file] }),
        reload: () => undefined,
        resetFailed: () => undefined,
        text: (unit) => `[Unit]\nDescription=${unit}\n`,
        files: (unit) => [{ file: `/etc/systemd/system/${unit}`, text: `[Unit]\nDescription=${unit}\n` }],
      },
      journal: {
        add: (unit, pid, text, tag, level) =>
          void lines.set(name, [
            ...(lines.get(name) ?? []),
            {
              at: Date.UTC(2026, 0, 2, 3, 4, 5),
              unit,
              pid,
              text,
              ...(tag !== undefined && { tag }),
              ...(level !== undefined && { level }),
            },
          ]),
        read: (unit) =>
          Promise.resolve((lines.get(name) ?? []).filter((line) => unit === undefined || line.unit === unit)),
        follow: (listener) => {
          const all = listeners.get(name) ?? new Set();
          listeners.set(name, all.add(listener));
          return () => all.delete(listener);
        },
      },
      runEtcd: talk("etcd"),
      runApiserver: talk("kube-apiserver"),
      versionOf: () => ETCD_VERSION,
      kubernetesRelease: KUBERNETES_VERSION,
      processes: () => [
        { pid: 100, ports: [2379], user: "root", state: "S", startedAt: 0, command: "/usr/local/bin/etcd" },
      ],
      signal: (pid, signal) => {
        calls.push(`signal ${pid} ${signal}`);
        return pid === 100;
      },
      dataDirectory: () => "/var/lib/etcd",
    };
  }

  return {
    directory,
    calls,
    hostNames: () => hosts.map((one) => one.name),
    host: (name) =>
      hosts.find((one) => one.name === name || one.address === name || one.name.replace("m", "host") === name),
    programs: { etcdctl: talk("etcdctl"), etcdutl: talk("etcdutl"), ...programs },
    faults: {
      zones: {
        all: [{ name: "dc1", hosts: ["m1", "m2"] }],
        powerOff: (zone) => Promise.resolve(put(`zone-off:${zone}`, `${zone} is powered off`)),
        isolate: (zone) => put(`zone-isolated:${zone}`, `${zone} is isolated`),
        latency: (zone, other, amount) => put(`zone-latency:${zone}+${other}`, `${zone} to ${other}`, amount),
      },
      link: (from, to, kind, amount) => put(`${kind}:${from}>${to}`, `${from} to ${to}: ${kind} ${amount}`, amount),
      disk: (on, kind, amount) => put(`${kind}:${on}`, `${on}: ${kind} ${amount}`, amount),
      pace: (slowdown) => void calls.push(`pace ${slowdown}`),
      isolate: (on) => void put(`isolate:${on}`, `${on} is alone`),
      partition: (side) => void put(`partition:${side.join("+")}`, `${side.join(" and ")} on one side`),
      skew: (on, skewMs) => void put(`clock-skew:${on}`, `${on} is ${skewMs} ms ahead`, skewMs),
      flip: (on, { file, region, offset, bit }) =>
        Promise.resolve(put(`flipped-bit:${on}`, `${on}: ${file} ${region} ${offset} ${bit}`)),
      damage: (on, kind) => Promise.resolve(put(`${kind}:${on}`, `${on}: ${kind}`)),
      powerOff: (on) => Promise.resolve(void put(`off:${on}`, `${on} is powered off`)),
      shutDown: (on, reboots) => void calls.push(`${reboots ? "reboot" : "shut down"} ${on}`),
      kill: (on) => Promise.resolve(void calls.push(`kill ${on}`)),
      stopped: { list: () => [], start: () => Promise.resolve() },
      killed: () => [],
      startKilled: () => undefined,
      pause: (on) => void calls.push(`pause ${on}`),
      resume: (on) => void calls.push(`resume ${on}`),
      component: (on, part, kind) => put(`${kind}:${on}/${part}`, `${on}: ${part} ${kind}`),
      resumeComponent: (on, part) => void calls.push(`resume ${on} ${part}`),
      stepControllers: (on) => void calls.push(`step controllers ${on}`),
      list: () => [...faults.values()],
      active: () => [...faults.values()],
      checkAllowed: () => undefined,
      undo: (id) => {
        if (!faults.delete(id)) throw new Error(`no fault is called ${id}`);
        return "";
      },
      forget: (id) => void faults.delete(id),
      heal: () => faults.clear(),
    },
    steps: {
      controllers: {
        view: () => NO_CONTROL_PLANE.step,
        deliverAndWait: () => Promise.resolve(),
        deliverOldest: () => Promise.resolve(true),
      },
      set: (on) => void calls.push(`step ${on}`),
      letters: () => [{ id: "m1/1", text: "m1 to m2: MsgApp" }],
      settle: (ids, fate) => void calls.push(`${fate} ${ids.join(" ")}`),
      ticks: (on, count) => void calls.push(`ticks ${on} ${count}`),
    },
    keys: {
      under: (prefix) =>
        Promise.resolve(["/registry/a", "/registry/b", "key1"].filter((key) => key.startsWith(prefix))),
    },
    memory: { v2Keys: new Set(), stagedRestore: undefined },
    log: (on, unit, text) => {
      const line = { at: Date.UTC(2026, 0, 2, 3, 4, 5), unit, pid: 100, text };
      lines.set(on, [...(lines.get(on) ?? []), line]);
      for (const listener of listeners.get(on) ?? []) listener(line);
    },
    remove: () => {
      for (const one of owners) one.close();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

export interface RunResult {
  readonly out: string;
  readonly err: string;
  readonly code: number;
}

/** Runs lines in sequence in one shell, like a script. */
export async function runLines(world: ShellWorld, ...lines: string[]): Promise<RunResult> {
  const terminal = new CapturingTerminal();
  const session = new ShellSession({ world, host: world.host("m1")!, terminal, interactive: false });
  // Confines file access as in a lab. It does not last for the world's lifetime, because a skipped test file never
  // removes the world.
  const endConfinement = confine();
  try {
    for (const line of lines) if (!session.ended) await session.run(line, new AbortController().signal);
    return { out: terminal.stdout.toString(), err: terminal.stderr.toString(), code: session.status };
  } finally {
    await session.close().finally(endConfinement);
  }
}
