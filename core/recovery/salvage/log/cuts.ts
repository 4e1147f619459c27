/**
 * Where --force-new-cluster may have dropped entries that the member had applied. etcd 3.4.23, 3.5.16 and 3.6.0 cut the
 * WAL at its stored commit index, which lags behind the database. The database keeps what it has applied, and skips the
 * new entries up to its index. The WAL records neither that index nor the release.
 */
import type { Entry } from "../../../base/proto/gen/raftpb.ts";
import { changesAlarms, isWrite, type Overwrite, requestOf, type WalReader } from "../../data-directory/index.ts";

export class LogCut {
  /** of the first dropped entry, and of the entry that replaced it */
  readonly index: number;
  /** of the last dropped entry */
  readonly lastIndex: number;
  readonly lastTerm: number;

  constructor(
    readonly wal: WalReader,
    private readonly overwrite: Overwrite,
  ) {
    const terms = overwrite.dropped?.terms ?? [];
    this.index = overwrite.index;
    this.lastIndex = overwrite.index + Math.max(0, terms.length - 1);
    this.lastTerm = terms.at(-1) ?? overwrite.term;
  }

  /** Whether the dropped entries are in a damaged or purged part of the WAL. */
  get isHidden(): boolean {
    return this.overwrite.dropped === undefined;
  }

  /**
   * A cluster of one has no member to remove, but no other leader can replace its entries either.
   * @param voters their number at the cut; 0 if it is not known
   */
  isForced(voters: number): boolean {
    return this.overwrite.removedMember !== undefined || voters <= 1;
  }

  /** The first member that the forced cluster removed. */
  get removedMember(): bigint | undefined {
    return this.overwrite.removedMember;
  }

  /** The dropped entries that can change data. */
  droppedWrites(): Entry[] {
    const { dropped } = this.overwrite;
    return dropped?.terms.map((_, at) => this.wal.entry(dropped, dropped.first + at)).filter(changesData) ?? [];
  }

  hasDropped(index: number, term: number): boolean {
    return this.overwrite.dropped?.terms[index - this.index] === term;
  }
}

export function changesData(entry: Entry): boolean {
  const request = requestOf(entry);
  return request !== undefined && (isWrite(request) || changesAlarms(request));
}
