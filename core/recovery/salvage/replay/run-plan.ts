/** Carries out a plan in a new database file. */
import { rm } from "node:fs/promises";
import { type AlarmMember, AlarmType } from "../../../base/proto/gen/etcdserverpb.ts";
import { ConfState } from "../../../base/proto/gen/raftpb.ts";
import { ConsistentIndex } from "../../../etcd/apply/consistent-index.ts";
import { saveEnabled } from "../../../etcd/auth/records.ts";
import { readStorageVersion, saveStorageVersion } from "../../../etcd/membership/cluster-records.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import { isUnknown, isWrite, requestOf, type WalReader } from "../../data-directory/index.ts";
import type { Plan } from "../plans.ts";
import { FIRST_WRITE, type Ranges } from "../ranges.ts";
import { BumpError } from "./assumed-base.ts";
import { writeBase } from "./base-file.ts";
import { type BucketChecks, repairBuckets } from "./buckets/index.ts";
import { type Doubt, Doubts } from "./doubts.ts";
import { ForcedClusters } from "./forced-cluster.ts";
import { Leases } from "./leases.ts";
import { MismatchError, Replay } from "./replay.ts";
import { rewind } from "./rewind.ts";
import { StateMachine } from "./state-machine.ts";

export interface ReplayOptions extends Task {
  /** Show as much as possible: skip compactions, and also apply entries that may not have been committed. */
  readonly forReading?: boolean;
}

/** What is in doubt, apart from single keys and revisions. */
export type Concern =
  | "leases"
  | "auth"
  | "auth-disabled"
  | "corrupt-alarm"
  | "loose-pages"
  | "wrong-digest"
  | "restore-lost"
  | "foreign-database";

interface Progress {
  /** of the last entry in the database */
  readonly index: number;
  /** why the next entry was not applied */
  readonly stop: "end" | "target" | "uncommitted" | "unknown-request";
  readonly uncommittedWrites: number;
  /** those from which entries were applied */
  readonly wals: ReadonlySet<WalReader>;
}

export interface Outcome extends Progress {
  readonly plan: Plan;
  readonly path: string;
  readonly revision: number;
  readonly complete: boolean;
  /** these three are as in `Doubts` */
  readonly keys: ReadonlyMap<string, Doubt>;
  readonly lost: Ranges;
  readonly guessedAfter: number | undefined;
  /** which request was guessed first and why, as a clause */
  readonly guessReason: string | undefined;
  /** as in `Replay` */
  readonly guessedGrants: readonly number[];
  readonly buckets: BucketChecks;
  readonly voters: readonly bigint[];
  readonly concerns: readonly Concern[];
  readonly clearedAlarms: readonly AlarmMember[];
}

/** @throws MismatchError */
export function runPlan(plan: Plan, path: string, options: ReplayOptions): Promise<Outcome> {
  return runWhole(plan, new ForcedClusters(plan), path, options);
}

/**
 * Runs the whole plan first, because later entries and records can show that it is wrong, or that it has to assume a
 * bump or dropped writes. Then it runs the plan again, up to the entry that writes `revision`.
 * @returns `stopped` is in the file, and undefined if the plan cannot give that revision @throws MismatchError
 */
export async function runPlanUntil(
  plan: Plan,
  revision: number,
  path: string,
  options: ReplayOptions,
): Promise<{ whole: Outcome; stopped: Outcome | undefined }> {
  const forced = new ForcedClusters(plan);
  const whole = await runWhole(plan, forced, path, options);
  if (revision < Math.max(FIRST_WRITE, plan.start.revision) || revision > whole.revision)
    return { whole, stopped: undefined };
  await rm(path);
  const stopped = await runOnce(whole.plan, forced, path, { ...options, until: revision });
  if (stopped.revision !== revision || stopped.hasLaterChanges) return { whole, stopped: undefined };
  // An alarm is raised some time after the data has begun to differ.
  if (!whole.concerns.includes("corrupt-alarm") || stopped.concerns.includes("corrupt-alarm"))
    return { whole, stopped };
  return { whole, stopped: { ...stopped, complete: false, concerns: [...stopped.concerns, "corrupt-alarm"] } };
}

interface Run extends Outcome {
  /** The replay has stopped before the base's index, and the base may keep users or roles from after that. */
  readonly hasLaterChanges: boolean;
}

interface RunOptions extends ReplayOptions {
  /** the revision at which to stop */
  readonly until: number;
}

async function runWhole(plan: Plan, forced: ForcedClusters, path: string, options: ReplayOptions): Promise<Outcome> {
  for (let attempt = plan; ; await rm(path))
    try {
      return await runOnce(attempt, forced, path, { ...options, until: Infinity });
    } catch (error) {
      if (error instanceof BumpError) attempt = { ...plan, bump: error.bump };
      else if (!(error instanceof MismatchError && forced.keepMore())) throw error;
    }
}

async function runOnce(plan: Plan, forced: ForcedClusters, path: string, options: RunOptions): Promise<Run> {
  const backend = await writeBase(plan, path, options.until, options);
  let machine: StateMachine | undefined;
  try {
    const buckets = await repairBuckets(plan, backend, options);
    const orphans = new Map<string, bigint>();
    machine = await StateMachine.open(backend, { onUnknownLease: (id, key) => orphans.set(key, id) });
    const leases = new Leases(plan, machine, buckets.leases.state === "damaged");
    leases.prepare(orphans);
    const outcome = await replayOn(machine, { leases, forced, buckets }, plan, options);
    savePosition(machine, plan, outcome);
    await backend.commit();
    return outcome;
  } finally {
    machine?.close();
    await backend.close();
  }
}

async function replayOn(
  machine: StateMachine,
  { leases, forced, buckets }: { leases: Leases; forced: ForcedClusters; buckets: BucketChecks },
  plan: Plan,
  options: RunOptions,
): Promise<Run> {
  // The anchor's put succeeded, so no alarm was raised then.
  if (plan.replay === "anchor") machine.clearAlarms();
  const doubts = new Doubts(plan, machine.store);
  const replay = new Replay(plan, machine, doubts, leases, forced, buckets.auth.state === "damaged");
  const isLockedOut = machine.auth.enabled && replay.isAuthDamaged && !machine.auth.hasRole("root", "root");
  if (isLockedOut) {
    saveEnabled(machine.backend, false);
    machine.auth.recover(machine.backend);
  }
  const progress = await applyEntries(replay, machine, plan, options);
  const rewound = progress.stop === "target" ? await rewind(plan, machine, progress.index, options) : "certain";
  leases.areDamaged ||= rewound === "uncertain";
  doubts.omitRenumbered();
  replay.assumedBase?.doubtFailed();
  const clearedAlarms = machine.clearAlarms();
  const found: Record<Concern, boolean> = {
    "restore-lost": plan.base?.member.restore === "lost",
    "foreign-database": plan.isForeign === true,
    leases: leases.areDamaged,
    auth: replay.isAuthDamaged,
    "auth-disabled": isLockedOut && !machine.auth.enabled,
    "corrupt-alarm": clearedAlarms.some((alarm) => accusesBase(alarm, plan)),
    "loose-pages": plan.base?.tree.slices.some(({ loose, from }) => loose && from <= plan.start.revision) ?? false,
    // The result gets a valid digest, so only its mark can pass this doubt on.
    "wrong-digest":
      plan.base?.database.digest === "invalid" && plan.base.tree.unverified.some((one) => one <= plan.start.revision),
  };
  const concerns = (Object.keys(found) as Concern[]).filter((concern) => found[concern]);
  const { keys, lost, guessedAfter } = doubts;
  const [revision, complete] = [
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
    complete,
    keys,
    lost,
    guessedAfter,
    guessReason: doubts.guesses.first?.reason,
    guessedGrants: replay.guessedGrants,
    buckets,
    concerns,
    clearedAlarms,
    hasLaterChanges: rewound === "impossible",
  };
}

async function applyEntries(replay: Replay, machine: StateMachine, plan: Plan, options: RunOptions): Promise<Progress> {
  const { history, start, reach, base } = plan;
  const { log } = history;
  const voters = (): bigint[] =>
    base?.tree.buckets.damaged.has("members") === true ? [] : machine.cluster.votingMembers().map(({ id }) => id);
  const progress = { index: start.index, uncommittedWrites: 0, wals: new Set<WalReader>() };
  const forReading = options.forReading === true;
  // A base that is taken whole has the entries up to its index already.
  const isAtTarget = (): boolean =>
    machine.store.revision() >= options.until &&
    (plan.replay === "anchor" || progress.index >= (base?.tree.index ?? 0));
  for (const entry of log.entries(start.index + 1, reach)) {
    if (isAtTarget()) return { ...progress, stop: "target" };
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
function savePosition(machine: StateMachine, { history }: Plan, { index, stop }: Progress): void {
  const [{ backend, cluster }, minor] = [machine, machine.minorVersion()];
  const position = new ConsistentIndex(backend);
  const term = minor >= 5 ? (history.log.entry(index)?.term ?? position.term) : position.term;
  if (stop === "target") position.cutTo(index, term);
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
