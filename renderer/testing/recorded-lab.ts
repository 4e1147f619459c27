/**
 * A fake backend that generates plausible data from a seed, so that the UI can be viewed and tested without a cluster.
 * It implements the contract and resembles Raft from outside, but does not run Raft.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { diskFaults } from "../../core/contract/faults/host/index.ts";
import { CommandError } from "../../core/contract/backend.ts";
import type { ChangesFrame, LabBackend } from "../../core/contract/backend.ts";
import type { Change } from "../../core/contract/changes.ts";
import type { CommandName, Args } from "../../core/contract/commands.ts";
import { RECORDED_VALUE_BYTES_MAX, KeyChangeLog } from "../../core/contract/recording/key-change-log.ts";
import {
  type RecordedReplies,
  RECORDING_MS_MAX,
  SAMPLES_RECORDED,
  TRACES_RECORDED,
} from "../../core/contract/recording/state.ts";
import { packQuickly } from "../../core/lab/recording/pack-quickly.ts";
import { PastKeys } from "../../core/lab/recording/past-keys.ts";
import { Recorder } from "../../core/lab/recording/recorder.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import type { LabState } from "../../core/contract/state.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import type { HeldMessageView } from "../../core/contract/raft/state.ts";
import { RecordedCluster } from "./recorded-cluster.ts";
import { fillKeys, fromBase64, RecordedKeys, toBase64 } from "./recorded-keys.ts";
import { RecordedViews } from "./recorded-views.ts";
import { RecordedShell } from "./recorded-shell.ts";

export interface RecordedLabOptions {
  readonly members?: number;
  readonly seed?: number;
  /** the number of plain keys in addition to the Kubernetes-like ones */
  readonly keys?: number;
  /** keys that differ between a snapshot and now */
  readonly differences?: number;
  /** false: time advances only through `step` */
  readonly live?: boolean;
  /** the number of steps that a live lab reports at once; more steps mean fewer frames for the UI to draw */
  readonly stepsPerFrame?: number;
  readonly now?: () => number;
  /** no members and no history */
  readonly empty?: boolean;
  /** hosts without etcd */
  readonly bare?: boolean;
  /** false: record events only, without traces and samples, which are costly to record every 15 s for hours */
  readonly answers?: boolean;
}

const STEP_MS = 100;

export class RecordedLab implements LabBackend {
  readonly #book = new KeyChangeLog(RECORDING_MS_MAX);
  readonly #past = new PastKeys(this.#book);
  readonly keys = new RecordedKeys((name, { modRevision, key: _, ...facts }, value) =>
    this.#book.write(name, {
      ...facts,
      at: this.#now(),
      revision: modRevision,
      value: value.length > RECORDED_VALUE_BYTES_MAX ? null : toBase64(value),
    }),
  );
  readonly views: RecordedViews;
  readonly recorder: Recorder;
  /** every command received, in order */
  readonly executed: CommandName[] = [];
  /** response latency, to simulate a busy cluster */
  answerMs = 0;
  readonly #shells = new Map<string, RecordedShell>();
  readonly #listeners = new Set<(frame: ChangesFrame) => void>();
  readonly #now: () => number;
  readonly #cluster: RecordedCluster;
  #seq = 0;
  #terminalId = 0;
  #timer: NodeJS.Timeout | null = null;
  #pending: Change[] = [];

  constructor(options: RecordedLabOptions = {}) {
    this.#now = options.now ?? Date.now;
    this.#book.follow(this.#now());
    const members = options.empty === true ? 0 : (options.members ?? 3);
    this.#cluster = new RecordedCluster({
      members,
      seed: options.seed ?? 1,
      now: this.#now,
      keys: this.keys,
      onChange: (change) => void this.#pending.push(change),
    });
    this.views = new RecordedViews({
      now: this.#now,
      hosts: () => this.state.members,
      revision: () => this.keys.revision,
      differences: options.differences ?? 12,
    });
    if (options.bare === true) {
      const members = this.state.members.map((member) => ({
        ...member,
        spare: true,
        id: "",
        process: "stopped" as const,
        raft: null,
      }));
      this.#cluster.state = { ...this.state, members, logs: [], timeline: [] };
    }
    // the initial state already includes these changes
    this.#pending = [];
    this.recorder = new Recorder({
      clock: { ...nodeClock, now: this.#now },
      state: () => this.state,
      ...(options.answers === false ? {} : { answers: () => this.#answers() }),
      pack: packQuickly,
    });
    if (options.empty !== true) fillKeys(this.keys, options.keys ?? 0);
    const { live = true, stepsPerFrame = 1 } = options;
    if (live) this.#timer = setInterval(() => this.step(stepsPerFrame), stepsPerFrame * STEP_MS);
  }

  /** Time stops; commands still work. */
  freeze(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#timer = null;
  }

  stop(): void {
    this.freeze();
    this.#listeners.clear();
  }

  snapshot(): { seq: number; state: LabState } {
    return { seq: this.#seq, state: this.state };
  }

  subscribe(listener: (frame: ChangesFrame) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  get state(): LabState {
    return this.#cluster.state;
  }

  /** Advances the lab by 100 ms for each step. */
  step(count = 1): void {
    for (let left = count; left > 0; left--) {
      this.#cluster.step();
      for (const change of this.views.changesAt(this.#cluster.steps)) this.#cluster.add(change);
    }
    this.#flush();
  }

  /** Puts a key through the leader; false if there is no leader. */
  write(key: string, value: string): boolean {
    return this.#cluster.write(key, value);
  }

  /** Gives a follower entries that a later leader overwrote. */
  overwrite(host: string): void {
    this.#cluster.overwrite(host);
    this.#flush();
  }

  execute(name: CommandName, args: unknown): Promise<unknown> {
    this.executed.push(name);
    try {
      const reply = this.#execute(name, args);
      this.#flush();
      return this.answerMs === 0 ? Promise.resolve(reply) : sleep(this.answerMs, reply);
    } catch (error) {
      return Promise.reject(error instanceof Error ? error : new Error(String(error)));
    }
  }

  #execute(name: CommandName, args: unknown): unknown {
    const a = args as Record<string, never> & { host: string; id: string; key: string; value: string; data: string };
    switch (name) {
      case "member.kill":
        return this.#cluster.setProcess(a.host, "killed", "bad", "etcd was killed with SIGKILL");
      case "member.pause":
        return this.#cluster.setProcess(a.host, "paused", "warn", "etcd was paused with SIGSTOP");
      case "member.resume":
        return this.#cluster.setProcess(a.host, "running", "plain", "etcd is running");
      case "member.stop":
        return this.#cluster.setProcess(a.host, "stopped", "warn", "etcd stopped");
      case "member.start":
        return this.#cluster.setProcess(a.host, "running", "good", "etcd is running");
      case "member.restart":
        this.#cluster.setProcess(a.host, "stopped", "plain", "etcd stopped");
        return this.#cluster.setProcess(a.host, "running", "good", "etcd is running");
      case "fault.link":
        return this.#cluster.linkFault(args as Args<"fault.link">);
      case "fault.disk": {
        const disk = args as Args<"fault.disk">;
        const text = diskFaults[disk.kind].text(disk.host, disk.amount);
        return this.#cluster.addFault({
          id: `${disk.kind}-${disk.host}`,
          kind: disk.kind,
          host: disk.host,
          to: "",
          amount: disk.amount,
          since: this.#now(),
          text,
        });
      }
      case "fault.power":
        this.#cluster.setProcess(a.host, "stopped", "bad", "etcd stopped");
        this.#cluster.addFault({
          id: `off:${a.host}`,
          kind: "powered-off",
          host: a.host,
          to: "",
          amount: 0,
          since: this.#now(),
          text: `${a.host} is powered off`,
        });
        return null;
      case "fault.isolate":
        this.#cluster.raftState(a.host);
        for (const other of this.state.members) {
          if (other.host === a.host) continue;
          this.#cluster.linkFault({ from: a.host, to: other.host, kind: "cut", amount: 0 });
          this.#cluster.linkFault({ from: other.host, to: a.host, kind: "cut", amount: 0 });
        }
        return null;
      case "fault.partition": {
        const side = new Set((args as Args<"fault.partition">).side);
        for (const fault of this.state.faults)
          if (fault.kind === "cut" && side.has(fault.host) && side.has(fault.to)) this.#cluster.undo(fault.id);
        for (const from of side) {
          for (const { host: to } of this.state.members) {
            if (side.has(to)) continue;
            this.#cluster.linkFault({ from, to, kind: "cut", amount: 0 });
            this.#cluster.linkFault({ from: to, to: from, kind: "cut", amount: 0 });
          }
        }
        return null;
      }
      case "fault.skew": {
        const { host, amount } = args as Args<"fault.skew">;
        this.#cluster.addFault({
          id: `clock-skew-${host}`,
          kind: "clock-skew",
          host,
          to: "",
          amount,
          since: this.#now(),
          text: `the clock of ${host} is ${Math.abs(amount) / 1000} s ${amount > 0 ? "ahead" : "behind"}`,
        });
        return null;
      }
      case "fault.flip": {
        const { host, file, region, bit } = args as Args<"fault.flip">;
        return this.#cluster.addFault({
          id: `flipped-bit-${host}`,
          kind: "flipped-bit",
          host,
          to: "",
          amount: 0,
          since: this.#now(),
          text: `bit ${bit} of ${file} on ${host} is flipped (${region})`,
        });
      }
      case "fault.file": {
        const { host, kind } = args as Args<"fault.file">;
        return this.#cluster.addFault({
          id: `${kind}-${host}`,
          kind,
          host,
          to: "",
          amount: 0,
          since: this.#now(),
          text: `${kind} on ${host}`,
        });
      }
      case "fault.pace": {
        const slowdown = Number(a.slowdown);
        if (slowdown > 1)
          this.#cluster.addFault({
            id: "slow-motion",
            kind: "slow-motion",
            host: "",
            to: "",
            amount: slowdown,
            since: this.#now(),
            text: `Raft runs ${slowdown} times slower`,
          });
        else this.#cluster.undo("slow-motion");
        return null;
      }
      case "step.set": {
        const stepping = (a.on as unknown) === true;
        const [one, two] = this.state.members.map((member) => member.host);
        const letter = (n: number, from: string, to: string, more: Partial<HeldMessageView>): HeldMessageView => ({
          id: `${from}/${n}`,
          at: this.#now(),
          from,
          to: this.#cluster.idOf(to),
          type: "MsgApp",
          term: 2,
          logTerm: 2,
          index: this.#cluster.last,
          entries: [],
          entryCount: 0,
          commit: this.#cluster.last,
          reject: false,
          ...more,
        });
        const put = [{ term: 2, operation: "put", key: "/shop/carts/7" }];
        const letters =
          stepping && one !== undefined && two !== undefined
            ? [letter(1, one, two, { entries: put, entryCount: 1 }), letter(2, two, one, { type: "MsgAppResp" })]
            : [];
        this.#cluster.add({ type: "mail", mail: { stepping, letters } });
        const others = this.state.faults.filter((fault) => fault.kind !== "step-mode");
        const fault: ActiveFault = {
          id: "step-mode",
          kind: "step-mode",
          host: "",
          to: "",
          amount: 0,
          since: this.#now(),
          text: "Raft messages and timers are paused",
        };
        this.#cluster.add({ type: "faults", faults: stepping ? [...others, fault] : others });
        return null;
      }
      case "step.settle": {
        const gone = new Set((args as Args<"step.settle">).letters);
        this.#cluster.add({
          type: "mail",
          mail: { stepping: true, letters: this.state.mail.letters.filter((letter) => !gone.has(letter.id)) },
        });
        return null;
      }
      case "step.ticks":
        return null;
      case "fault.undo":
        return this.#cluster.undo(a.id);
      case "fault.heal":
        for (const fault of this.state.faults) this.#cluster.undo(fault.id);
        return null;
      case "keys.list":
        return this.keys.list(args as Args<"keys.list">);
      case "keys.get":
        return this.keys.find(args as Args<"keys.get">);
      case "keys.history":
        return this.keys.history(args as Args<"keys.history">);
      case "keys.put":
        if (!this.write(Buffer.from(a.key, "base64").toString(), fromBase64(a.value)))
          throw new CommandError("unavailable", "etcdserver: no leader");
        return { revision: this.keys.revision };
      case "keys.delete": {
        const deleted = this.keys.delete(Buffer.from(a.key, "base64").toString());
        this.#cluster.add({ type: "keys", revision: this.keys.revision, keys: [a.key] });
        return { revision: this.keys.revision, deleted };
      }
      case "request.way":
        return { way: this.#cluster.ways.get(Number(a.index)) ?? null };
      case "terminal.open":
        return this.#openTerminal(a.host);
      case "terminal.attach":
        return { replay: this.#shell(a.id).replay };
      case "terminal.input":
        this.#shell(a.id).input(a.data);
        return null;
      case "terminal.type": {
        const { line, mode } = args as Args<"terminal.type">;
        this.#shell(a.id).input(mode === "propose" ? line : `${line}\r`);
        return { outcome: "typed" };
      }
      case "terminal.resize":
        return null;
      case "terminal.close":
        this.#shells.delete(a.id);
        this.#cluster.add({ type: "terminal.closed", id: a.id, code: 0 });
        return null;
      case "recording.keys.list":
        return this.#past.list(args as Args<"recording.keys.list">);
      case "recording.keys.get":
        return this.#past.get(args as Args<"recording.keys.get">);
      case "recording.keys.history":
        return this.#past.history(args as Args<"recording.keys.history">);
      case "recording.keys.read":
        return this.#past.read(args as Args<"recording.keys.read">);
      case "recording.span":
        return this.recorder.span();
      case "recording.read":
        return this.recorder.read(Number(a.segment)).then((packed) => ({ packed: packed.toString("base64") }));
      default: {
        const reply = this.views.execute(name, args);
        if (name === "snapshots.save") this.#cluster.add(this.views.changed());
        if (reply === undefined) throw new CommandError("failed", `the recorded lab does not support ${name}`);
        return reply;
      }
    }
  }

  #answers(): RecordedReplies {
    const samples = Object.fromEntries(
      this.state.members.map(({ host }) => [host, this.views.samples(host).slice(-SAMPLES_RECORDED)]),
    );
    return { ways: [...this.#cluster.ways.values()].slice(-TRACES_RECORDED), samples };
  }

  #openTerminal(host: string): { id: string } {
    this.#cluster.raftState(host);
    this.#terminalId += 1;
    const id = `t${this.#terminalId}`;
    this.#cluster.add({ type: "terminals", terminals: [...this.state.terminals, { id, host }] });
    const shell = new RecordedShell(host, this, (data) => {
      this.#cluster.add({ type: "terminal.output", id, data });
      this.#flush();
    });
    this.#shells.set(id, shell);
    setImmediate(() => shell.begin());
    return { id };
  }

  #shell(id: string): RecordedShell {
    const shell = this.#shells.get(id);
    if (shell === undefined) throw new CommandError("unknown-terminal", `unknown terminal ${id}`);
    return shell;
  }

  #flush(): void {
    if (this.#pending.length === 0) return;
    this.#seq += 1;
    const frame: ChangesFrame = { type: "changes", seq: this.#seq, at: this.#now(), changes: this.#pending };
    this.#pending = [];
    this.recorder.take(frame);
    for (const listener of this.#listeners) listener(frame);
  }
}
