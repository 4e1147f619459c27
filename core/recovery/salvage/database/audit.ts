/** One pass over a tree's records that checks them against each other, the log and the other members. */
import { keyString } from "../../../etcd/mvcc/key-range.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import type { ClusterLog } from "../log/cluster-log.ts";
import type { LoggedPuts } from "../log/logged-puts.ts";
import { ALL_REVISIONS, complement, FIRST_WRITE, only, type Ranges, union, within } from "../ranges.ts";
import { endsLeafInOverflow, fillsPage, looksDamaged } from "./damaged-values.ts";
import { HistoryCheck } from "./history-check.ts";
import { type Anchor, LogCheck, type RecordName } from "./log-check.ts";
import { type Comparison, PeerCheck } from "./peer-check.ts";
import { type LeafRecord, recordsOf, type Slice } from "./slices.ts";
import { lastRecordOf, type Tree } from "./tree.ts";

export interface AuditedTree extends Tree {
  readonly anchors: readonly Anchor[];
  /** records whose content may be damaged */
  readonly altered: readonly RecordName[];
  /** records that a compaction may have removed */
  readonly obsolete: readonly RecordName[];
  /** as in `HistoryCheck` */
  readonly breaks: ReadonlyMap<string, readonly number[]>;
  /** the revision of each value that no checksum and no second copy confirms */
  readonly unverified: readonly number[];
}

export interface AuditContext {
  readonly log: ClusterLog;
  readonly puts: LoggedPuts;
  /** of the other members; each must read its file through a PageFile of its own */
  readonly peers: readonly Tree[];
  /** Whether a file's digest confirms its records, or a peer other than that file has the same record. */
  readonly isConfirmed?: (file: Slice["file"], votes: readonly Comparison[]) => boolean;
  readonly task: Task;
}

export async function audit(tree: Tree, context: AuditContext): Promise<AuditedTree> {
  const checks = new Checks(tree, context);
  const total = lastRecordOf(tree);
  for (const [record, slice] of recordsOf(tree.slices)) {
    checks.add(record, slice);
    const pause = checkpoint(context.task, "comparing", record.revision, total);
    if (pause !== undefined) await pause;
  }
  return checks.result();
}

class Checks {
  private readonly history: HistoryCheck;
  private readonly log: LogCheck;
  private readonly peers: readonly PeerCheck[];
  private readonly altered: RecordName[] = [];
  private readonly obsolete: RecordName[] = [];
  /** the unverified values that a stale page could have changed unnoticed */
  private readonly large: RecordName[] = [];
  private readonly unverified: number[] = [];
  private readonly isConfirmed: AuditContext["isConfirmed"];

  constructor(
    private readonly tree: Tree,
    { log, puts, peers, isConfirmed }: AuditContext,
  ) {
    this.isConfirmed = isConfirmed;
    this.history = new HistoryCheck(tree);
    this.log = new LogCheck(log, puts, tree.index);
    this.peers = peers.map((peer) => new PeerCheck(tree, peer));
  }

  add(record: LeafRecord, slice: Slice): void {
    const { revision, deleted, pair } = record;
    this.history.add(record, slice);
    const votes = this.peers.map((peer) => peer.compare(record));
    if (pair.key.length === 0) return;
    const name = (): RecordName => ({ key: keyString(pair.key), revision });
    const [isLogged, isShared] = [!deleted && this.log.add(record), votes.includes("equal")];
    if (!deleted && revision <= this.tree.compacted && (slice.loose || (votes.includes("absent") && !isShared)))
      this.obsolete.push(name());
    if (!deleted && !isLogged && this.isConfirmed?.(slice.file, votes) !== true) this.unverified.push(revision);
    if (isLogged || isShared) return;
    if (votes.includes("different") || votes.includes("other-key") || looksDamaged(record)) this.altered.push(name());
    // Without the tree above a leaf, nothing shows whether pages there are stale.
    else if (fillsPage(record, slice.file.pageSize)) (slice.loose ? this.altered : this.large).push(name());
    else if (endsLeafInOverflow(record, slice.file.pageSize)) this.large.push(name());
  }

  result(): AuditedTree {
    const { tree, history, log, obsolete, unverified } = this;
    const beyondIndex = { from: log.beyondIndex ?? Infinity, to: Infinity };
    const lost = union([...history.lost(), beyondIndex, ...this.peers.flatMap(({ missing }) => missing)]);
    const isBroken = within(lost, complement(tree.lost)).length > 0 && !tree.slices.some(({ loose }) => loose);
    const hasStalePages = tree.hasStalePages || isBroken;
    const altered = [...this.altered, ...log.unloggedRecords(), ...(hasStalePages ? this.large : [])];
    return {
      ...tree,
      lost,
      hasStalePages,
      anchors: log.anchors,
      breaks: history.breaks,
      altered,
      obsolete,
      unverified,
    };
  }
}

export const revisionsOf = (records: readonly RecordName[]): Ranges =>
  union(records.map(({ revision }) => only(revision)));

/**
 * A compaction merges leaves, so a stale one can fit its tree and yet end too early. Compacted history has no sequence
 * that would show it, so if any page is stale, what is between those leaves counts as lost. So does the revision
 * before each gap and the last one, because a transaction can continue in the next leaf.
 */
export function withStaleGaps(tree: AuditedTree): AuditedTree {
  if (!tree.hasStalePages) return tree;
  const gaps = within(complement(union(tree.slices)), [{ from: FIRST_WRITE, to: tree.compacted }]);
  const lost = [...tree.lost, ...gaps].map(({ from, to }) => ({ from: from - 1, to }));
  return { ...tree, lost: within(union([...lost, only(lastRecordOf(tree))]), [ALL_REVISIONS]) };
}

/** The revisions for which the tree cannot be trusted. */
export function flawsOf({ lost, altered, obsolete }: AuditedTree): Ranges {
  return union([...lost, ...revisionsOf(altered), ...revisionsOf(obsolete)]);
}
