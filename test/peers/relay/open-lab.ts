/** Opens a lab in which link faults and zone faults work, with real etcd or the built-in etcd as its members. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { nodeClock } from "../../../core/base/platform/node/clock.ts";
import { type LabShape, PLAIN_SHAPE } from "../../../core/contract/labs/state.ts";
import type { MemberView } from "../../../core/contract/members/state.ts";
import { createLab, type Lab, spawnNodeMember } from "../../../core/lab/index.ts";
import { labPrograms } from "../../../core/userland/programs.ts";
import { runScript } from "../../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../../core/userland/terminal.ts";
import { ourEtcd } from "../harness/programs.ts";
import type { Release } from "../real-etcd/releases.ts";
import { outputOf } from "../../captured-output.ts";
import { PeerRelay } from "./peer-relay.ts";

export interface RelayedLabOptions {
  readonly etcd: Release | "built-in";
  /** Absent: three voters, without TLS. */
  readonly shape?: Partial<LabShape>;
  /** Called before the hosts boot. */
  readonly beforeStart?: (lab: Lab) => void;
}

export interface RelayedLab {
  readonly lab: Lab;
  /** @returns the script's standard output, followed by its standard error */
  readonly sh: (script: string, host?: string) => Promise<string>;
  /** Waits until the members on these hosts follow the same leader. By default, all running members must. */
  readonly leader: (hosts?: readonly string[]) => Promise<MemberView>;
  readonly close: () => Promise<void>;
}

const ELECTION_MS = 90_000;

export async function openRelayedLab({ etcd, shape: given, beforeStart }: RelayedLabOptions): Promise<RelayedLab> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-relayed-lab-"));
  const relay = etcd === "built-in" ? undefined : new PeerRelay(etcd);
  const shape = { ...PLAIN_SHAPE, ...given };
  const lab = await createLab({
    directory,
    name: "relayed",
    members: shape.voters + shape.learners + shape.spare,
    shape,
    version: "test",
    clock: nodeClock,
    spawnMember: relay?.spawnMember ?? spawnNodeMember,
    etcdProgram: await ourEtcd(),
    realEtcd: relay?.realEtcd ?? [],
    programs: labPrograms,
  });
  relay?.attach(lab);
  // Built-in members report their state only while the lab has a subscriber.
  lab.subscribe(() => undefined);
  beforeStart?.(lab);
  lab.start();
  return {
    lab,
    async sh(script, host = "m1") {
      const terminal = new CapturingTerminal();
      await runScript(script, { world: lab.world, host: lab.machine(host), terminal }, new AbortController().signal);
      return outputOf(terminal);
    },
    async leader(hosts) {
      for (const end = performance.now() + ELECTION_MS; performance.now() < end; await setTimeout(100)) {
        const leader = agreedLeader(lab, hosts);
        if (leader !== undefined) return leader;
      }
      throw new Error("the members did not agree on a leader");
    },
    async close() {
      await lab.close("discard");
      relay?.close();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

function agreedLeader(lab: Lab, hosts: readonly string[] | undefined): MemberView | undefined {
  const members = lab.hosts
    .filter(({ name, member }) => hosts?.includes(name) ?? member.runs)
    .map((host) => host.view());
  const leader = members.find(({ raft }) => raft?.role === "leader");
  return members.every(({ process, raft }) => process === "running" && raft?.lead === leader?.id) ? leader : undefined;
}
