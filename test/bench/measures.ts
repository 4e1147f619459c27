/** The cluster benchmarks. Each alternates between our cluster and a real one. */
import { execFile } from "node:child_process";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { get, keyOf, put, rangeOf, VALUE } from "./calls.ts";
import { fanOut } from "./fan-out.ts";
import { type Figures, mean, median } from "./figures.ts";
import { type Call, generate } from "./generator.ts";
import {
  builtProgram,
  firstWrite,
  inTurn,
  waitUntilFollowing,
  kinds,
  leaderOf,
  pause,
  programOf,
  referenceEtcd,
  type Side,
  withBoth,
} from "./pair.ts";
import { cpuSeconds, residentMegabytes } from "./process-figures.ts";

const run = promisify(execFile);

export interface Plan {
  /** duration of each load */
  readonly seconds: number;
  readonly rounds: number;
  readonly idleRounds: number;
  readonly inFlight: readonly number[];
  readonly failovers: number;
  readonly starts: number;
  readonly watchRounds: number;
  readonly watchPuts: number;
  readonly snapshotRounds: number;
  readonly snapshotMegabytes: number;
}

interface Target extends Side {
  readonly endpoints: readonly string[];
  readonly pids: readonly number[];
}

const cpuOf = (pids: readonly number[]): number => pids.reduce((sum, pid) => sum + cpuSeconds(pid), 0);

async function targetsOf(sides: readonly Side[]): Promise<Target[]> {
  return Promise.all(
    sides.map(async (side) => ({
      ...side,
      endpoints: [(await leaderOf(side.cluster)).clientUrl],
      pids: side.cluster.members.map(({ pid }) => pid),
    })),
  );
}

/** The number of calls that warms up the JIT compiler, and their time limit on a slow computer in ms. */
const WARM_CALLS = 20_000;
const WARM_MS = 15_000;
/** Idle members are sampled for this long, more than once: the first seconds still include startup work. */
const IDLE_MS = 4000;

/**
 * Warms up both clusters (compiled code, open files, grown databases) before measuring. Counts calls rather than time:
 * a member's first thousand calls cost several times more than later ones, and few sequential calls fit in a second.
 */
async function warmUp(targets: readonly Target[], plan: Plan): Promise<void> {
  const second = Math.max(0.7, plan.seconds / 2);
  for (const { endpoints } of targets) {
    const begun = performance.now();
    for (let calls = 0; calls < WARM_CALLS && performance.now() - begun < WARM_MS;)
      calls += (await generate(endpoints, put, 64, second)).calls;
  }
  for (const inFlight of [512, 1])
    for (const { endpoints } of targets) await generate(endpoints, put, inFlight, second);
}

async function loads(
  figures: Figures,
  targets: readonly Target[],
  plan: Plan,
  name: string,
  call: Call,
  inFlight: number,
  withCpu: boolean,
): Promise<void> {
  for (let round = 0; round < plan.rounds; round++) {
    for (const { real, endpoints, pids } of inTurn(targets, round)) {
      const before = cpuOf(pids);
      const { perSecond, calls } = await generate(endpoints, call, inFlight, plan.seconds);
      figures.note(real, `${name}, ${inFlight} in flight`, "/s", "higher", perSecond);
      if (withCpu)
        figures.note(
          real,
          `${name}, ${inFlight} in flight: member CPU time per call`,
          "us",
          "lower",
          ((cpuOf(pids) - before) / calls) * 1e6,
        );
    }
  }
}

export async function singleMember(figures: Figures, plan: Plan): Promise<void> {
  await withBoth(1, async (sides) => {
    const targets = await targetsOf(sides);
    await warmUp(targets, plan);
    for (const inFlight of plan.inFlight)
      await loads(figures, targets, plan, "single member: puts", put, inFlight, true);
  });
}

export async function threeMembers(figures: Figures, plan: Plan): Promise<void> {
  await withBoth(3, async (sides) => {
    const targets = await targetsOf(sides);
    await pause(1500);
    for (let round = 0; round < plan.idleRounds; round++) {
      const before = targets.map(({ pids }) => cpuOf(pids));
      await pause(IDLE_MS);
      for (const [at, { real, pids }] of targets.entries()) {
        figures.note(
          real,
          "three members: total CPU, idle",
          "% of a core",
          "lower",
          ((cpuOf(pids) - before[at]!) / IDLE_MS) * 1e5,
        );
        figures.note(
          real,
          "three members: resident memory per member, idle",
          "MB",
          "lower",
          median(pids.map(residentMegabytes)),
        );
      }
    }
    await warmUp(targets, plan);
    for (const inFlight of plan.inFlight)
      await loads(figures, targets, plan, "three members: puts", put, inFlight, true);
    for (const { real, pids } of targets)
      figures.note(
        real,
        "three members: resident memory per member, under load",
        "MB",
        "lower",
        median(pids.map(residentMegabytes)),
      );
    for (const { endpoints } of targets) await fill(endpoints[0]!, 10_000);
    await loads(figures, targets, plan, "three members: linearizable gets", get(false), 64, false);
    await loads(figures, targets, plan, "three members: serializable gets", get(true), 64, false);
    await loads(figures, targets, plan, "three members: ranges of 1,000 keys", rangeOf(1000), 4, false);
    await loads(figures, targets, plan, "three members: ranges of 10,000 keys", rangeOf(10_000), 2, false);
    // warm up the JIT compiler, as before the puts
    for (const { endpoints } of targets)
      for (const watchers of [1, 1000]) await fanOut(endpoints[0]!, watchers, 10 * plan.watchPuts);
    for (let round = 0; round < plan.watchRounds; round++) {
      for (const { real, endpoints } of inTurn(targets, round)) {
        figures.note(
          real,
          "three members: watch latency",
          "ms",
          "lower",
          await fanOut(endpoints[0]!, 1, 4 * plan.watchPuts),
        );
        figures.note(
          real,
          "three members: watch latency, last of 1,000 watchers",
          "ms",
          "lower",
          await fanOut(endpoints[0]!, 1000, plan.watchPuts),
        );
      }
    }
  });
}

/** Makes sure that there are `keys` keys. */
async function fill(endpoint: string, keys: number): Promise<void> {
  const client = new Client(connect(endpoint));
  for (let number = 0; number < keys; number += 100) {
    await Promise.all(
      Array.from({ length: 100 }, (_, offset) => client.put({ key: keyOf(number + offset), value: VALUE })),
    );
  }
  client.channel.close();
}

/**
 * Takes many samples: real etcd waits for a randomized election timeout, from a third of a second to over two, so a few
 * starts are not representative.
 */
export async function starts(figures: Figures, plan: Plan): Promise<void> {
  for (let round = 0; round < plan.starts; round++) {
    for (const real of inTurn(kinds, round)) {
      const cluster = await ClusterProcesses.create();
      try {
        const members = await Promise.all(
          [1, 2, 3].map((number) => cluster.add(`m${number}`, { real: programOf(real) })),
        );
        const started = performance.now();
        await Promise.all(members.map((member) => member.start(cluster.initialCluster, "new")));
        await firstWrite(members.map(({ clientUrl }) => clientUrl));
        figures.note(real, "three members: time from start to first write", "ms", "lower", performance.now() - started);
      } finally {
        await cluster.end();
      }
    }
  }
}

/**
 * When a member first started an election after `since`, according to its log, or Infinity if none did. Both times are
 * Unix times in ms.
 */
function firstCandidate(cluster: ClusterProcesses, since: number): number {
  const lines = cluster.members
    .flatMap(({ output }) => output.split("\n"))
    .filter((line) => line.includes("is starting a new election at term"));
  return Math.min(
    ...lines.map((line) => Date.parse(/"ts":"([^"]+)"/.exec(line)?.[1] ?? "")).filter((time) => time >= since),
  );
}

/**
 * Repeatedly kills and restarts the leader of a warmed-up cluster. The randomized election timeout accounts for nearly
 * all of the failover time, so the time from the first candidate on is reported separately.
 */
export async function failovers(figures: Figures, plan: Plan): Promise<void> {
  await withBoth(3, async (sides) => {
    for (let round = 0; round < plan.failovers; round++) {
      for (const { real, cluster } of inTurn(sides, round)) {
        const leader = await leaderOf(cluster);
        const since = Date.now();
        const killed = performance.now();
        await leader.stop("SIGKILL");
        await firstWrite(cluster.endpoints);
        const took = performance.now() - killed;
        figures.note(
          real,
          `three members: failover after kill -9 of the leader, mean of ${plan.failovers}`,
          "ms",
          "lower",
          took,
          mean,
        );
        figures.note(
          real,
          "three members: failover, from first candidate to first write",
          "ms",
          "lower",
          took - (firstCandidate(cluster, since) - since),
        );
        await leader.start(cluster.initialCluster, "existing");
        await waitUntilFollowing(leader);
        await pause(300);
      }
    }
  });
}

/** Save and restore of a snapshot with each side's own tools. */
export async function snapshots(figures: Figures, plan: Plan): Promise<void> {
  const value = Buffer.alloc(100_000, 0x61);
  await withBoth(1, async (sides) => {
    for (const { cluster } of sides) {
      const client = new Client(connect(cluster.endpoints[0]!));
      for (let number = 0; number < plan.snapshotMegabytes * 10; number += 10) {
        await Promise.all(
          Array.from({ length: 10 }, (_, offset) => client.put({ key: keyOf(number + offset), value })),
        );
      }
      client.channel.close();
    }
    for (let round = 0; round < plan.snapshotRounds; round++) {
      for (const { real, cluster } of inTurn(sides, round)) {
        const file = join(cluster.directory, "bench.db");
        const target = join(cluster.directory, "restored");
        const [ctl, utl] = real
          ? [referenceEtcd!.etcdctl, referenceEtcd!.etcdutl]
          : [builtProgram("etcdctl"), builtProgram("etcdutl")];
        const timed = async (command: readonly string[]): Promise<number> => {
          const started = performance.now();
          await run(command[0]!, command.slice(1), { env: { ...process.env, ETCDCTL_API: "3" } });
          return performance.now() - started;
        };
        const saved = await timed([ctl, `--endpoints=${cluster.endpoints[0]}`, "snapshot", "save", file]);
        figures.note(real, `snapshot save, ${plan.snapshotMegabytes} MB`, "ms", "lower", saved);
        figures.note(
          real,
          `snapshot restore, ${plan.snapshotMegabytes} MB`,
          "ms",
          "lower",
          await timed([utl, "snapshot", "restore", file, "--data-dir", target]),
        );
        await rm(target, { recursive: true, force: true });
        await rm(file, { force: true });
      }
    }
  });
}
