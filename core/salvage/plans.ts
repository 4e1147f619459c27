/**
 * Where a replay can start. A database's index is not taken on trust: its last leaf may be stale, and the entries after
 * that index would then get the wrong revisions. So a replay starts at an entry that is seen to have written a record.
 */
import type { KeyValue } from "../base/proto/gen/mvccpb.ts";
import type { InternalRaftRequest } from "../base/proto/gen/internalpb.ts";
import type { Candidate } from "./candidates.ts";
import { flawsOf } from "./database/audit.ts";
import type { Anchor } from "./database/log-check.ts";
import { recordsOf } from "./database/slices.ts";
import { revisionOf } from "./database/tree.ts";
import { type ClusterLog, wasRestored } from "./log/cluster-log.ts";
import { changesAlarms, changesAuth, fingerprint, operationsOf, requestOf, spans } from "./log/requests.ts";
import type { Member } from "./members.ts";
import { only, type Ranges, union, within } from "./ranges.ts";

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
}

/** For each database, the plans that check more come first. */
export function plansOf(history: History): Plan[] {
  const { log, candidates } = history;
  const plans = candidates.flatMap((base) => plansFrom(history, base));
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

/** For each log that begins after a restore and has no intact database, the snapshots that may have been restored. */
export function restorePlansOf(histories: readonly History[]): Plan[] {
  const snapshots = histories
    .flatMap(({ candidates }) => candidates)
    .filter(({ member }) => member.restore === "before");
  return histories.flatMap(({ members, log, candidates }) => {
    const own = candidates.filter((one) => !snapshots.includes(one));
    if (!log.wals.some(wasRestored) || log.reach(0) === 0 || own.some(({ isIntact }) => isIntact)) return [];
    const firstWrite = Math.min(...own.map(({ tree }) => tree.anchors[0]?.revision ?? Infinity));
    return snapshots
      .filter(({ tree }) => revisionOf(tree) < firstWrite)
      .map((base): Plan => {
        const history = { log, members: [...new Set([...members, base.member])], candidates: [...own, base] };
        return { ...plansFrom(history, base)[0]!, replay: "restore", reach: log.reach(0) };
      });
  });
}

function plansFrom(history: History, base: Candidate): Plan[] {
  const { log } = history;
  const { index, anchors, compacted, metadata } = base.tree;
  const [revision, flaws] = [revisionOf(base.tree), union([...flawsOf(base.tree), ...base.searched])];
  const end = { index: index ?? metadata.appliedIndex, revision };
  const alone: Plan = { history, base, replay: "none", start: end, reach: end.index, flaws };
  // The database belongs to another log.
  if (base.member.restore === "before") return [alone];
  if (metadata.appliedTerm > 0 && (log.entry(end.index)?.term ?? metadata.appliedTerm) !== metadata.appliedTerm)
    return [alone];
  const needed = Math.max(end.index, anchors.at(-1)?.index ?? 0);
  const usable = anchors.filter((anchor) => anchor.revision >= compacted && log.reach(anchor.index) >= needed);
  const firstFlaw = flaws.find(({ to }) => to > (usable[0]?.revision ?? 0))?.from ?? Infinity;
  const starts = new Set([usable.findLast((anchor) => anchor.revision < firstFlaw) ?? usable[0], usable.at(-1)]);
  const plans = [...starts].flatMap((start): Plan[] =>
    start === undefined
      ? []
      : [
          {
            ...alone,
            replay: "anchor",
            start,
            reach: log.reach(start.index),
            flaws: within(flaws, [{ from: 0, to: start.revision }]),
          },
        ],
  );
  if (index !== undefined) {
    const start = { revision, index: flaws.at(-1)?.to === Infinity ? index : lastPossibleWriter(base, log, end) };
    plans.push({ ...alone, replay: "index", start, reach: log.reach(index) });
  }
  return [...plans, alone];
}

/** Goes back from the database's index over the entries that cannot have written its last revision. */
function lastPossibleWriter({ tree }: Candidate, log: ClusterLog, end: Anchor): number {
  const record = recordsOf(within(tree.slices, [only(end.revision)])).next().value?.[0];
  let { index } = end;
  for (let entry = log.entry(index); entry !== undefined; entry = log.entry(--index)) {
    const request = requestOf(entry);
    if (request === undefined) continue;
    // Earlier entries were applied under other rules.
    if (changesAuth(request) || changesAlarms(request)) break;
    if (record === undefined ? request.compaction !== undefined : canWrite(request, record.pair, record.deleted)) break;
  }
  return index;
}

function canWrite(request: InternalRaftRequest, pair: KeyValue, deleted: boolean): boolean {
  const { puts, deletes } = operationsOf(request);
  if (deleted) return request.leaseRevoke !== undefined || deletes.some((deletion) => spans(deletion, pair.key));
  return puts.some((put) => (put.ignoreValue ? put.key.equals(pair.key) : fingerprint(put) === fingerprint(pair)));
}
