/** What can verify the users, roles and leases of a plan's database: a part of the log, and other databases. */
import { AlarmRequest_AlarmAction } from "../../../../base/proto/gen/etcdserverpb.ts";
import type { BucketName } from "../../../../etcd/backend/backend.ts";
import type { BucketEntries, Task } from "../../../etcd-files/index.ts";
import type { Candidate } from "../../candidates.ts";
import type { ClusterLog } from "../../log/cluster-log.ts";
import { concernsBuckets, type LoggedChange, type LoggedChanges, loggedChanges } from "../../log/logged-changes.ts";
import { requestOf } from "../../../data-directory/index.ts";
import type { Plan } from "../../plans.ts";

export interface Change extends LoggedChange {
  /** No lack of permission can have refused it. */
  readonly isPermitted: boolean;
  readonly mayHaveAlarm: boolean;
}

/** A database, and the index of the last entry in its buckets. */
export interface Copy {
  readonly candidate: Candidate;
  readonly index: number;
}

export interface Evidence {
  readonly base: Copy;
  readonly log: ClusterLog;
  /** The log has all changes from `first` to `last`. Unless it has none, that includes the base's index. */
  readonly first: number;
  readonly last: number;
  readonly changes: readonly Change[];
  readonly authRevisions: LoggedChanges["authRevisions"];
  /** The changes begin with an empty cluster, so they alone give the buckets. */
  readonly isComplete: boolean;
  /** The buckets may have later changes: etcd 3.4 does not advance its index for a lease, or to enable auth. */
  readonly mayBeAhead: boolean;
  /** one database of each other member or snapshot */
  readonly peers: readonly Copy[];
}

export interface Verdict {
  /** the buckets as they should be; the others stay as they are */
  readonly entries: ReadonlyMap<BucketName, BucketEntries>;
  /** confirmed: a second source agrees. unverified: nothing contradicts them. damaged: they may differ. */
  readonly state: "confirmed" | "unverified" | "damaged";
  /** such as "the WAL", if the base had other entries */
  readonly repairedFrom?: string;
}

export async function evidenceFor(plan: Plan, base: Candidate, task: Task): Promise<Evidence> {
  const { history, replay, start } = plan;
  const { tree } = base;
  const index = Math.max(tree.metadata.appliedIndex, start.index);
  const isRelated = replay === "anchor" || replay === "index";
  const { first, last } = isRelated ? continuousPart(plan, base, index) : { first: index + 1, last: index };
  const logged = first <= last ? await loggedChanges(history.log, task) : { changes: [], authRevisions: [] };
  const isInside = (one: { index: number }): boolean => first <= one.index && one.index <= last;
  // Records that no entry wrote suggest a WAL that was begun beside an existing database.
  const isComplete =
    first === 1 &&
    last > 0 &&
    history.log.beginsEmpty &&
    !tree.altered.some(({ revision }) => revision <= start.revision);
  return {
    base: { candidate: base, index },
    log: history.log,
    first,
    last,
    changes: withConditions(logged.changes.filter(isInside), isComplete ? undefined : base),
    authRevisions: logged.authRevisions.filter(isInside),
    isComplete,
    mayBeAhead: tree.index === undefined || tree.metadata.appliedTerm === 0,
    peers: isRelated ? peersOf(plan, base) : [],
  };
}

/** The entries around an index that have no gap, and among which --force-new-cluster has dropped no change. */
function continuousPart({ history: { log } }: Plan, base: Candidate, index: number): { first: number; last: number } {
  const range = log.indexes.find(({ from, to }) => from <= index + 1 && index <= to);
  let [first, last] = [range?.from ?? index + 1, range?.to ?? index];
  for (const cut of log.cuts) {
    if (!cut.isForced(base.tree.metadata.members.length)) continue;
    const entries = [...cut.droppedWrites(), ...log.entries(cut.index, cut.lastIndex)];
    if (!cut.isHidden && !entries.some((entry) => concernsBuckets(requestOf(entry)))) continue;
    if (cut.index > index) last = Math.min(last, cut.index - 1);
    else first = Math.max(first, cut.lastIndex + 1);
  }
  return first > index + 1 ? { first: index + 1, last: index } : { first, last };
}

/** @param base tells what may have been in force before the first change; undefined for an empty cluster */
function withConditions(changes: readonly LoggedChange[], base: Candidate | undefined): Change[] {
  const { ACTIVATE, DEACTIVATE } = AlarmRequest_AlarmAction;
  const nameOf = ({ request: { alarm } }: LoggedChange): string => `${alarm!.memberID} ${alarm!.alarm}`;
  let [mayHaveAuth, hasLastingAlarm] = [false, false];
  const alarms = new Set<string>();
  if (base !== undefined) {
    const { metadata, buckets } = base.tree;
    mayHaveAuth =
      metadata.authEnabled ||
      buckets.damaged.has("auth") ||
      changes.some(({ request }) => request.authDisable !== undefined);
    hasLastingAlarm = metadata.alarms.length > 0 || buckets.damaged.has("alarm");
    for (const change of changes) if (change.request.alarm?.action === DEACTIVATE) alarms.add(nameOf(change));
  }
  return changes.map((change) => {
    const { header, alarm, authEnable, authDisable } = change.request;
    const isPermitted = !mayHaveAuth || header?.username === "root";
    if (authEnable !== undefined) mayHaveAuth = true;
    else if (authDisable !== undefined && isPermitted) mayHaveAuth = false;
    else if (alarm?.action === ACTIVATE) alarms.add(nameOf(change));
    else if (alarm?.action === DEACTIVATE) alarms.delete(nameOf(change));
    return { ...change, isPermitted, mayHaveAlarm: hasLastingAlarm || alarms.size > 0 };
  });
}

function peersOf({ history }: Plan, base: Candidate): Copy[] {
  // Two copies of one directory have the same damage.
  const identity = ({ member }: Candidate): unknown => member.wal.scan.metadata?.memberId ?? member;
  const seen = new Set([identity(base)]);
  return history.candidates.flatMap((candidate) => {
    const { index, metadata } = candidate.tree;
    if (candidate.meta !== "current" || candidate.member.restore !== undefined || index === undefined) return [];
    if (seen.has(identity(candidate)) || history.log.contradicts({ index, term: metadata.appliedTerm })) return [];
    seen.add(identity(candidate));
    return { candidate, index };
  });
}

/** Whether the log has all changes between a peer's index and the base's. */
export const isConnected = ({ first, last }: Evidence, { index }: Copy): boolean => first <= index + 1 && index <= last;

/** The index up to which copies must be brought to be compared. */
export const commonIndex = ({ base, last, mayBeAhead }: Evidence, peers: readonly Copy[]): number =>
  Math.max(mayBeAhead ? last : base.index, ...peers.map(({ index }) => index));

/** @returns those of the copies that agree and are more than half of them; none if there is no such group */
export function majorityOf<T>(copies: readonly T[], agree: (a: T, b: T) => boolean): T[] {
  const groups = copies.map((copy) => copies.filter((other) => other === copy || agree(copy, other)));
  return groups.find((group) => group.length > copies.length / 2) ?? [];
}
