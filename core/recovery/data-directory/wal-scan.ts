/** One pass over a member's write-ahead log (WAL). Unlike etcd, it notes damage and goes on. It takes no lock. */
import type { DiskFile } from "../../base/platform/disk.ts";
import { goError } from "../../base/platform/errno-text.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { Entry, HardState } from "../../base/proto/gen/raftpb.ts";
import { Metadata } from "../../base/proto/gen/v2pb.ts";
import { type Record, Snapshot } from "../../base/proto/gen/walpb.ts";
import { EMPTY, WireError } from "../../base/proto/wire.ts";
import { RecordDecoder } from "../../etcd/wal/record-decoder.ts";
import { recordTypes } from "../../etcd/wal/record.ts";
import { parseSegmentName, type SegmentName } from "../../etcd/wal/segment-name.ts";
import { WalError } from "../../etcd/wal/wal-error.ts";
import { checkpoint, type Task } from "../etcd-files/index.ts";
import { type Boundary, nextBoundary } from "./wal-boundary.ts";
import { type EntryRun, type LogPosition, type Overwrite, RunBuilder } from "./wal-runs.ts";

export interface WalDamage {
  /**
   * torn: a record of the last segment that etcd takes for an interrupted write, and drops with all that follows.
   * corrupt: any other bad record. zeros: etcd takes them for the segment's end, but records follow. empty: the segment
   * has no record. chain: its first CRC does not continue the previous segment, which has lost its end. missing: the
   * segment before it. metadata: it belongs to another member, and is skipped. unreadable: a system error.
   */
  readonly kind: "torn" | "corrupt" | "zeros" | "empty" | "chain" | "missing" | "metadata" | "unreadable";
  /** the segment's name */
  readonly file: string;
  readonly offset: number;
  /** a clause that names the file */
  readonly text: string;
  /** whether valid records follow in the same segment */
  readonly resumed: boolean;
  /** what had been read until then */
  readonly before: { readonly hardState: HardState; readonly last: LogPosition; readonly snapshots: number };
}

export interface WalScan {
  readonly segments: readonly (SegmentName & { readonly path: string })[];
  /** undefined if no segment has it */
  readonly metadata: { readonly memberId: bigint; readonly clusterId: bigint } | undefined;
  /** the last one */
  readonly hardState: HardState;
  /** in the order of writing, committed or not */
  readonly snapshots: readonly Snapshot[];
  /** The entries, in the order of writing. Damage, or a snapshot from the leader, ends a run. */
  readonly runs: readonly EntryRun[];
  /** in the order of writing */
  readonly overwrites: readonly Overwrite[];
  /** of the last entry, or of a later snapshot */
  readonly last: LogPosition;
  /** in the order of the files */
  readonly damage: readonly WalDamage[];
}

/** With this much damage, the rest of a segment is not searched for more records. */
const DAMAGE_MAX = 1000;

/** @param paths of the segments, by their names @throws the signal's reason */
export async function scanWal(
  paths: ReadonlyMap<string, string>,
  task: Task = {},
  onEntry?: (entry: Entry) => void,
): Promise<WalScan> {
  const segments = [...paths.keys()].sort().flatMap((name) => {
    const segment = parseSegmentName(name);
    return segment === undefined ? [] : [{ ...segment, path: paths.get(name)! }];
  });
  const scanner = new Scanner(segments, task, onEntry);
  for (const at of segments.keys()) await scanner.scanSegment(at);
  const { metadata, hardState, snapshots, damage, entries } = scanner;
  const { runs, overwrites, last } = entries;
  return { segments, metadata, hardState, snapshots, damage, runs, overwrites, last };
}

type Problem = Pick<WalDamage, "kind" | "offset" | "text">;

class Scanner {
  metadata: WalScan["metadata"];
  hardState = HardState.create();
  readonly snapshots: Snapshot[] = [];
  readonly damage: WalDamage[] = [];
  readonly entries = new RunBuilder();
  private at = 0;
  /** at the end of the previous segment; undefined after damage */
  private crc: number | undefined;

  constructor(
    private readonly segments: WalScan["segments"],
    private readonly task: Task,
    private readonly onEntry?: (entry: Entry) => void,
  ) {}

  async scanSegment(at: number): Promise<void> {
    this.at = at;
    const { path, sequence } = this.segments[at]!;
    if (at > 0 && sequence !== this.segments[at - 1]!.sequence + 1)
      this.note({ kind: "missing", offset: 0, text: "does not follow the segment before it" }, true);
    let file: DiskFile | undefined;
    try {
      file = await nodeDisk.open(path, "read");
      await this.scanFile(file);
    } catch (error) {
      this.task.signal?.throwIfAborted();
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
      this.note({ kind: "unreadable", offset: 0, text: `cannot be read: ${goError(error)}` }, false);
    } finally {
      await file?.close();
    }
  }

  private async scanFile(file: DiskFile): Promise<void> {
    for (let start: Boundary | undefined = { offset: 0, crc: 0 }; start !== undefined;) {
      const decoder: RecordDecoder = new RecordDecoder([file], start);
      const problem = await this.readRecords(decoder, file.size());
      const offset = decoder.lastOffset;
      const givesUp = problem?.kind === "metadata" || this.damage.length >= DAMAGE_MAX;
      start = givesUp ? undefined : await nextBoundary(file, offset, this.task);
      if (problem !== undefined) this.note(problem, start !== undefined);
      else if (start !== undefined) this.note({ kind: "zeros", offset, text: `has zeros at offset ${offset}` }, true);
      else if (offset === 0) this.note({ kind: "empty", offset, text: "has no records" }, false);
      else this.crc = decoder.crc;
    }
  }

  /** @returns undefined at what looks like the segment's end */
  private async readRecords(decoder: RecordDecoder, bytes: number): Promise<Problem | undefined> {
    let offset = decoder.lastOffset;
    try {
      for (let record = decoder.next(); record !== undefined; record = decoder.next()) {
        const problem = this.add(record, offset);
        if (problem !== undefined) return problem;
        offset = decoder.lastOffset;
        const pause = checkpoint(this.task, "reading", this.at * bytes + offset, this.segments.length * bytes);
        if (pause !== undefined) await pause;
      }
      return undefined;
    } catch (error) {
      if (!(error instanceof WalError || error instanceof WireError)) throw error;
      return error instanceof WalError && error.code === "wal.torn" && this.at === this.segments.length - 1
        ? { kind: "torn", offset, text: `has an incomplete record at offset ${offset}` }
        : corruptAt(offset);
    }
  }

  private add({ type, crc, data = EMPTY }: Record, offset: number): Problem | undefined {
    if (type === recordTypes.entry) {
      const entry = Entry.decode(data);
      this.entries.add(entry, this.at, offset);
      this.onEntry?.(entry);
    } else if (type === recordTypes.state) {
      this.hardState = HardState.decode(data);
      this.entries.commit(this.hardState.commit);
    } else if (type === recordTypes.snapshot) {
      const snapshot = Snapshot.decode(data);
      this.snapshots.push(snapshot);
      this.entries.snapshot(snapshot);
    } else if (type === recordTypes.metadata) {
      const { nodeID: memberId, clusterID: clusterId } = Metadata.decode(data);
      this.metadata ??= { memberId, clusterId };
      if (this.metadata.memberId !== memberId || this.metadata.clusterId !== clusterId)
        return { kind: "metadata", offset, text: "belongs to another member" };
    } else if (type !== recordTypes.crc) return corruptAt(offset);
    else if (offset === 0 && crc !== (this.crc ?? crc))
      this.note({ kind: "chain", offset, text: "does not continue the checksum of the segment before it" }, true);
    return undefined;
  }

  private note({ kind, offset, text }: Problem, resumed: boolean): void {
    const file = this.segments[this.at]!.name;
    const before = { hardState: this.hardState, last: this.entries.last, snapshots: this.snapshots.length };
    this.damage.push({ kind, file, offset, text: `${file} ${text}`, resumed, before });
    this.entries.endRun();
    this.crc = undefined;
  }
}

function corruptAt(offset: number): Problem {
  return { kind: "corrupt", offset, text: `is corrupt at offset ${offset}` };
}

/** The record that `snapshot restore` leaves: a Raft snapshot of term 1, before the first election. */
export function restorePoint({ snapshots }: WalScan): LogPosition | undefined {
  return snapshots.find(({ term, index }) => term === 1 && index > 0);
}
