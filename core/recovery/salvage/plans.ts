/**
 * Where a replay can start. A database's index is not taken on trust: its last leaf may be stale, and the entries after
 * that index would then get the wrong revisions. So a replay starts at an entry that is seen to have written a record.
 */
import type { Entry } from "../../base/proto/gen/raftpb.ts";
import {
  canWrite,
  changesAlarms,
  changesAuth,
  fingerprint,
  isWrite,
  operationsOf,
  requestOf,
  termAt,
} from "../data-directory/index.ts";
import type { Candidate } from "./candidates.ts";
import { flawsOf } from "./database/audit.ts";
import type { Anchor } from "./database/log-check.ts";
import { PeerCheck } from "./database/peer-check.ts";
import { recordsOf } from "./database/slices.ts";
import { revisionOf, type Tree } from "./database/tree.ts";
import { LEAVES_COMPARED } from "./histories.ts";
import { type ClusterLog, wasRestored } from "./log/cluster-log.ts";
import type { LogCut } from "./log/cuts.ts";
import { contradictsOwnWal } from "./log/foreign-database.ts";
import { hasForeignDatabase, type Member } from "./members.ts";
import { only, type Ranges, type RevisionRange, union, within } from "./ranges.ts";

/** Members that share a history, and all that they have. */
export interface History {
  readonly members: readonly Member[];
  readonly log: ClusterLog;
  readonly candidates: readonly Candidate[];
}

export interface Plan {
  readonly history: History;
  /** undefined: an empty database */
  readonly base: Candidate | undefined;
  /**
   * anchor: the base's later records are replayed. index: the base is taken whole, and the entries up to its index must
   * change no key. none: the log is not used. restore: the whole log is replayed on the snapshot that is assumed to have
   * been restored.
   */
  readonly replay: "anchor" | "index" | "none" | "restore";
  /** what that restore is assumed to have added to the revision */
  readonly bump?: number;
  readonly start: Anchor;
  /** the last index that it can reach */
  readonly reach: number;
  /** the revisions for which the base cannot be trusted, and that are not replayed */
  readonly flaws: Ranges;
  /** The base is beside a WAL that it does not continue, so it is not the data of that WAL's cluster. */
  readonly isForeign?: boolean;
}

/** For each database, the plans that check more come first. @param until no anchor is later than this revision */
export function plansOf(history: History, until = Infinity): Plan[] {
  const { log, candidates } = history;
  const plans = candidates.flatMap((base) => plansFrom(history, base, until));
  if (log.beginsEmpty)
    plans.push({
      history,
      base: undefined,
      replay: "anchor",
      start: { index: 0, revision: 1 },
      reach: log.reach(0),
      flaws: [],
    });
  return plans;
}

/**
 * For each log that begins after a restore, the snapshots that may have been restored. They are not needed beside an
 * intact database that has the wanted revision.
 */
export function restorePlansOf(histories: readonly History[], until = Infinity): Plan[] {
  const snapshots = histories
    .flatMap(({ candidates }) => candidates)
    .filter(({ member }) => member.restore === "before" && !hasForeignDatabase(member));
  return histories.flatMap(({ members, log, candidates }) => {
    const own = candidates.filter((one) => !snapshots.includes(one));
    const intact = own.filter(({ isIntact }) => isIntact).map(({ tree }) => tree);
    if (!log.wals.some(wasRestored) || log.reach(0) === 0 || intact.some(({ compacted }) => compacted <= until))
      return [];
    const firstWrite = Math.min(...own.map(({ tree }) => tree.anchors[0]?.revision ?? Infinity));
    return snapshots
      .filter(({ tree }) => revisionOf(tree) < firstWrite && intact.every((later) => mayDescendFrom(later, tree)))
      .map((base): Plan => {
        const history = { log, members: [...new Set([...members, base.member])], candidates: [...own, base] };
        return { ...planWithoutLog(history, base), replay: "restore", reach: log.reach(0) };
      });
  });
}

/** Whether the snapshot has the newest records that the database has kept from up to the snapshot's revision. */
function mayDescendFrom(database: Tree, snapshot: Tree): boolean {
  const last = revisionOf(snapshot);
  const kept = within(database.slices, [{ from: 0, to: last }]).slice(-LEAVES_COMPARED);
  const slices = within(snapshot.slices, [{ from: kept[0]?.from ?? last, to: last }]);
  const check = new PeerCheck(database, { ...snapshot, slices });
  for (const [record] of recordsOf(kept))
    if (!record.deleted && record.pair.key.length > 0 && check.compare(record) !== "equal") return false;
  return true;
}

/** Those that can be complete come first, and among them those that reach furthest. */
export function ranked(plans: readonly Plan[]): Plan[] {
  return plans
    .map((plan) => ({ plan, damage: damageOf(plan) }))
    .sort((a, b) => Math.sign(a.damage) - Math.sign(b.damage) || b.plan.reach - a.plan.reach || a.damage - b.damage)
    .map(({ plan }) => plan);
}

/** Roughly how many revisions a plan leaves in doubt; 0 if it can be complete. */
export function damageOf({ flaws, base, start }: Plan): number {
  const revisions = flaws.reduce((sum, { from, to }) => sum + Math.max(1, Math.min(to, start.revision) - from + 1), 0);
  return revisions + (base?.tree.buckets.damaged.size ?? 0);
}

/** The plans for one database, in the order in which to try them. A later plan runs only if the earlier ones mismatch. */
function plansFrom(history: History, base: Candidate, until: number): Plan[] {
  const alone = planWithoutLog(history, base);
  if (contradictsOwnWal(base)) return [{ ...alone, isForeign: true }];
  const { appliedTerm: term } = base.tree.metadata;
  if (base.member.restore === "before" || history.log.contradicts({ index: alone.start.index, term })) return [alone];
  return [...plansFromAnchors(alone, base, until), ...plansFromIndex(alone, base), alone];
}

/** The last resort: the database as it is. The other plans are variations of this one. */
function planWithoutLog(history: History, base: Candidate): Plan {
  const { tree, member, searched, isIntact } = base;
  const start = { index: tree.index ?? tree.metadata.appliedIndex, revision: revisionOf(tree) };
  const flaws = union([...flawsOf(tree), ...searched]);
  // If the member's own WAL has the entry that the database applied last, this plan runs only after a mismatch.
  const hasLastEntry = member.wal.scan.runs.some((run) => termAt(run, start.index) !== undefined);
  const isForeign = hasForeignDatabase(member) || (hasLastEntry && isIntact && tree.anchors.length === 0);
  return { history, base, replay: "none", start, reach: start.index, flaws, isForeign };
}

/** One plan repairs as many flaws as the log allows. The other replays as little as possible, in case that fails. */
function plansFromAnchors(alone: Plan, base: Candidate, until: number): Plan[] {
  const { log } = alone.history;
  const usable = usableAnchors(base, log, alone.start.index).filter(({ revision }) => revision <= until);
  const [earliest, latest] = [usable[0], usable.at(-1)];
  if (earliest === undefined || latest === undefined) return [];
  const firstRepairable = alone.flaws.find(({ to }) => to > earliest.revision)?.from ?? Infinity;
  const repairing = usable.findLast(({ revision }) => revision < firstRepairable) ?? earliest;
  return [...new Set([repairing, latest])].map((start) => ({
    ...alone,
    replay: "anchor",
    isForeign: false,
    start,
    reach: log.reach(start.index),
    flaws: within(alone.flaws, [{ from: 0, to: start.revision }]),
  }));
}

/**
 * A replay first deletes the records after its anchor. So the state at the anchor must not be compacted, and the log
 * must lead from there to the database's end without a gap.
 */
function usableAnchors({ tree }: Candidate, log: ClusterLog, lastIndex: number): Anchor[] {
  const end = Math.max(lastIndex, tree.anchors.at(-1)?.index ?? 0);
  return tree.anchors.filter(({ index, revision }) => revision >= tree.compacted && log.reach(index) >= end);
}

/** Keeps all records, and tests the database's index: the entries since its last write must change no key. */
function plansFromIndex(alone: Plan, base: Candidate): Plan[] {
  const { log } = alone.history;
  const { index, metadata } = base.tree;
  if (index === undefined) return [];
  // At such an index, the database may have a dropped entry or its replacement, and the member may have applied more.
  const isInsideCut = (cut: LogCut): boolean =>
    cut.isForced(metadata.members.length) && cut.index <= index && index <= cut.lastIndex && !isPastCut(base, cut);
  if (log.cuts.some(isInsideCut)) return [];
  // Without the last record, nothing shows which entry wrote it.
  const isEndLost = alone.flaws.at(-1)?.to === Infinity;
  if (isEndLost && hasLaterWrites(base, log, index, alone.flaws.at(-1)!)) return [];
  const start = { ...alone.start, index: isEndLost ? index : lastPossibleWriter(base, log, alone.start) };
  return [{ ...alone, replay: "index", start, reach: log.reach(index), isForeign: false }];
}

/** Loose pages can be newer than the tree's index. A replay from that index would then apply their writes again. */
function hasLaterWrites({ tree }: Candidate, log: ClusterLog, index: number, lostEnd: RevisionRange): boolean {
  const loose = new Set<number>();
  for (const [{ pair, deleted }] of recordsOf(within(tree.slices, [lostEnd])))
    if (!deleted) loose.add(fingerprint(pair));
  const before = loose.size;
  for (const entry of log.entries(index + 1, log.reach(index)))
    for (const put of operationsOf(requestOf(entry)).puts) loose.delete(fingerprint(put));
  // A single value may simply have been written twice.
  return before - loose.size > 1;
}

/** Whether a database has all the dropped writes that the forced member had applied, and no others. */
export function isPastCut({ member, tree }: Candidate, cut: LogCut): boolean {
  if (tree.index === undefined) return false;
  if (tree.index >= cut.index && tree.metadata.appliedTerm > cut.lastTerm) return true;
  // Another member may have applied more or less of the old log.
  if (member.wal !== cut.wal) return false;
  const removed = tree.buckets.entries.get("members_removed");
  if (cut.removedMember !== undefined && removed?.has(cut.removedMember.toString(16)) === true) return true;
  return !cut.isHidden && tree.index >= (cut.droppedWrites().at(-1)?.index ?? cut.lastIndex);
}

/** Goes back from the database's index over the entries that cannot have written its last revision. */
function lastPossibleWriter({ tree }: Candidate, log: ClusterLog, end: Anchor): number {
  const record = recordsOf(within(tree.slices, [only(end.revision)])).next().value?.[0];
  let hadAuth = tree.metadata.authEnabled;
  let hadOtherPermissions = false;
  const endsSearch = (entry: Entry): boolean => {
    const request = requestOf(entry);
    if (request === undefined) return false;
    hadAuth ||= request.authDisable !== undefined;
    hadOtherPermissions ||= hadAuth && changesAuth(request);
    if (changesAuth(request)) return false;
    // Such an entry was applied under other rules, so a replay cannot tell whether it was refused.
    if (changesAlarms(request) || (hadOtherPermissions && isWrite(request) && request.header?.username !== "root"))
      return true;
    return record === undefined ? request.compaction !== undefined : canWrite(request, record.pair, record.deleted);
  };
  let { index } = end;
  for (let entry = log.entry(index); entry !== undefined && !endsSearch(entry); entry = log.entry(--index))
    if (log.cuts.some((cut) => cut.index === index && (cut.isHidden || cut.droppedWrites().some(endsSearch)))) break;
  return index;
}
