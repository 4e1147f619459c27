/** Carries out a plan in a new database file. */
import { rm } from "node:fs/promises";
import { type AlarmMember, AlarmType } from "../../base/proto/gen/etcdserverpb.ts";
import { ConfState } from "../../base/proto/gen/raftpb.ts";
import { ConsistentIndex } from "../../etcd/apply/consistent-index.ts";
import { saveEnabled } from "../../etcd/auth/records.ts";
import { readStorageVersion, saveStorageVersion } from "../../etcd/membership/cluster-records.ts";
import { checkpoint, type Task } from "../../etcd-files/task.ts";
import { isUnknown, isWrite, requestOf } from "../log/requests.ts";
import type { WalReader } from "../log/wal-reader.ts";
import type { Plan } from "../plans.ts";
import type { Ranges } from "../ranges.ts";
import { BumpError } from "./assumed-base.ts";
import { writeBase } from "./base-file.ts";
import { type Doubt, Doubts } from "./doubts.ts";
import { Leases } from "./leases.ts";
import { Replay } from "./replay.ts";
import { StateMachine } from "./state-machine.ts";

export interface ReplayOptions extends Task {
  /** Show as much as possible: skip compactions, and also apply entries that may not have been committed. */
  readonly forReading?: boolean;
}

/** What is in doubt, apart from single keys and revisions. */
export type Concern = "leases" | "auth" | "auth-disabled" | "corrupt-alarm" | "loose-pages" | "restore-lost";

interface Progress {
  /** of the last entry in the database */
  readonly index: number;
  /** why the next entry was not applied */
  readonly stop: "end" | "uncommitted" | "unknown-request";
  readonly uncommittedWrites: number;
  /** those from which entries were applied */
  readonly wals: ReadonlySet<WalReader>;
}

export interface Outcome extends Progress {
  readonly plan: Plan;
  readonly path: string;
  readonly revision: number;
  readonly exact: boolean;
  /** these three are as in `Doubts` */
  readonly keys: ReadonlyMap<string, Doubt>;
  readonly lost: Ranges;
  readonly guessedAfter: number | undefined;
  readonly voters: readonly bigint[];
  readonly concerns: readonly Concern[];
  readonly clearedAlarms: readonly AlarmMember[];
}

/** @throws MismatchError */
export async function runPlan(plan: Plan, path: string, options: ReplayOptions): Promise<Outcome> {
  try {
    return await runOnce(plan, path, options);
  } catch (error) {
    if (!(error instanceof BumpError)) throw error;
    await rm(path);
    return runOnce({ ...plan, bump: error.bump }, path, options);
  }
}

async function runOnce(plan: Plan, path: string, options: ReplayOptions): Promise<Outcome> {
  const backend = await writeBase(plan, path, options);
  let machine: StateMachine | undefined;
  try {
    const orphans = new Map<string, bigint>();
    machine = await StateMachine.open(backend, { onUnknownLease: (id, key) => orphans.set(key, id) });
    const leases = new Leases(plan, machine);
    await leases.prepare(orphans, options);
    const outcome = await replayOn(machine, leases, plan, options);
    savePosition(machine, plan, outcome.index);
    await backend.commit();
    return outcome;
  } finally {
    machine?.close();
    await backend.close();
  }
}

async function replayOn(machine: StateMachine, leases: Leases, plan: Plan, options: ReplayOptions): Promise<Outcome> {
  // The anchor's put succeeded, so no alarm was raised then.
  if (plan.replay === "anchor") machine.clearAlarms();
  const doubts = new Doubts(plan, machine.store);
  const replay = new Replay(plan, machine, doubts, leases);
  const isLockedOut = machine.auth.enabled && replay.isAuthDamaged && !machine.auth.hasRole("root", "root");
  if (isLockedOut) {
    saveEnabled(machine.backend, false);
    machine.auth.recover(machine.backend);
  }
  const progress = await applyEntries(replay, machine, plan, options);
  replay.assumedBase?.doubtFailed();
  const clearedAlarms = machine.clearAlarms();
  const found: Record<Concern, boolean> = {
    "restore-lost": plan.base?.member.restore === "lost",
    leases: leases.areDamaged,
    auth: replay.isAuthDamaged,
    "auth-disabled": isLockedOut && !machine.auth.enabled,
    "corrupt-alarm": clearedAlarms.some((alarm) => accusesBase(alarm, plan)),
    "loose-pages": plan.base?.tree.slices.some(({ loose, from }) => loose && from <= plan.start.revision) ?? false,
  };
  const concerns = (Object.keys(found) as Concern[]).filter((concern) => found[concern]);
  const { keys, lost, guessedAfter } = doubts;
  const [revision, exact] = [
    machine.store.revision(),
    doubts.isEmpty && concerns.length === 0 && plan.replay !== "restore",
  ];
  const voters = machine.cluster.votingMembers().map(({ id }) => id);
  return {
    ...progress,
    voters,
    plan,
    path: machine.backend.path,
    revision,
    exact,
    keys,
    lost,
    guessedAfter,
    concerns,
    clearedAlarms,
  };
}

async function applyEntries(
  replay: Replay,
  machine: StateMachine,
  plan: Plan,
  options: ReplayOptions,
): Promise<Progress> {
  const { history, start, reach, base } = plan;
  const { log } = history;
  const voters = (): bigint[] =>
    base?.tree.buckets.damaged.has("members") === true ? [] : machine.cluster.votingMembers().map(({ id }) => id);
  const progress = { index: start.index, uncommittedWrites: 0, wals: new Set<WalReader>() };
  const forReading = options.forReading === true;
  for (const entry of log.entries(start.index + 1, reach)) {
    const request = requestOf(entry);
    if (entry.index > (base?.tree.index ?? 0) && !log.isCommitted(entry, voters)) {
      if (!forReading) return { ...progress, stop: "uncommitted" };
      if (request !== undefined && isWrite(request)) progress.uncommittedWrites++;
    }
    if (request !== undefined && isUnknown(request)) return { ...progress, stop: "unknown-request" };
    if (!forReading || request?.compaction === undefined || entry.index === base?.tree.index)
      await replay.apply(entry, request);
    progress.index = entry.index;
    progress.wals.add(log.walOf(entry.index)!);
    await checkpoint(options, "restoring", entry.index - start.index, reach - start.index);
  }
  return { ...progress, stop: "end" };
}

/** The alarm names the member whose hash differs, or none if there is no majority. */
function accusesBase({ alarm, memberID }: AlarmMember, { base }: Plan): boolean {
  if (alarm !== AlarmType.CORRUPT || base === undefined) return false;
  return memberID === 0n || memberID === (base.member.wal.scan.metadata?.memberId ?? memberID);
}

/** Writes the `meta` bucket as the cluster's version does, which recognizes its schema by these keys. */
function savePosition({ backend, cluster }: StateMachine, { history }: Plan, index: number): void {
  const minor = Number(cluster.version()?.split(".")[1] ?? 0);
  const position = new ConsistentIndex(backend);
  const term = minor >= 5 ? (history.log.entry(index)?.term ?? position.term) : position.term;
  position.advance(Math.max(index, position.index), term);
  if (minor >= 5) {
    const ids = (learners: boolean): bigint[] =>
      cluster.members().flatMap(({ id, isLearner }) => (isLearner === learners ? id : []));
    position.setConfState(ConfState.create({ voters: ids(false), learners: ids(true) }));
  }
  position.save((bucket, key, value) => backend.put(bucket, key, value));
  const storage = minor >= 6 ? `3.${minor}.0` : undefined;
  if (minor > 0 && readStorageVersion(backend) !== storage) saveStorageVersion(backend, storage);
}
