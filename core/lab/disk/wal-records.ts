/**
 * Random access to the records of a WAL segment. The offset and running CRC of every STRIDE-th record are cached, so a
 * page is read from the nearest checkpoint. A segment that has grown is scanned from its previous end.
 */
import { nodeDisk } from "../../base/platform/node/disk.ts";
import type { DiskFile } from "../../base/platform/disk.ts";
import { Entry, HardState } from "../../base/proto/gen/raftpb.ts";
import { Metadata } from "../../base/proto/gen/v2pb.ts";
import { type Record, Snapshot } from "../../base/proto/gen/walpb.ts";
import { WireError } from "../../base/proto/wire.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { RecordDecoder } from "../../etcd/wal/record-decoder.ts";
import { recordTypes } from "../../etcd/wal/record.ts";
import type { Damage } from "../../contract/snapshots/damage.ts";
import type { WalRow } from "../../contract/members/data-dir.ts";
import { damageOf } from "../library/damage.ts";
import { summarizeEntry } from "./entry-summary.ts";

interface Place {
  readonly offset: number;
  readonly crc: number;
}

interface Segment {
  readonly places: Place[];
  total: number;
  end: Place;
}

const STRIDE = 256;
const RECORDS_PER_TURN = 4096;
const SEGMENTS_MAX = 16;
/** Time for a write in progress to complete. */
const SETTLE_MS = 60;

const typeNames = new Map<number, WalRow["type"]>(
  Object.entries(recordTypes).map(([name, value]) => [value as number, name as WalRow["type"]]),
);

export interface WalPage {
  readonly rows: readonly WalRow[];
  readonly total: number;
  readonly end: number;
  readonly fileBytes: number;
  readonly damage: Damage | null;
}

export class WalRecords {
  private readonly segments = new Map<string, Segment>();

  /** @param shown the file's path on the host @throws DiskError */
  async page(real: string, shown: string, from: number, limit: number): Promise<WalPage> {
    const file = await nodeDisk.open(real, "read");
    try {
      const segment = this.segmentOf(real);
      let damage = await this.readOn(file, segment, shown);
      if (damage !== null) {
        await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
        damage = await this.readOn(file, segment, shown);
      }
      return {
        rows: this.rows(file, segment, from, limit),
        total: segment.total,
        end: segment.end.offset,
        fileBytes: file.size(),
        damage,
      };
    } finally {
      await file.close();
    }
  }

  private segmentOf(real: string): Segment {
    const known = this.segments.get(real);
    if (known !== undefined) return known;
    const segment: Segment = { places: [], total: 0, end: { offset: 0, crc: 0 } };
    this.segments.set(real, segment);
    for (const old of [...this.segments.keys()].slice(0, -SEGMENTS_MAX)) this.segments.delete(old);
    return segment;
  }

  /**
   * Counts the records added since the last call. A file that has shrunk (a restored member) is counted from the start.
   */
  private async readOn(file: DiskFile, segment: Segment, shown: string): Promise<Damage | null> {
    if (file.size() < segment.end.offset) Object.assign(segment, { places: [], total: 0, end: { offset: 0, crc: 0 } });
    const decoder = new RecordDecoder([file], segment.end);
    try {
      for (;;) {
        const place: Place = { offset: decoder.lastOffset, crc: decoder.crc };
        if (decoder.next() === undefined) return null;
        if (segment.total % STRIDE === 0) segment.places.push(place);
        segment.total++;
        segment.end = { offset: decoder.lastOffset, crc: decoder.crc };
        if (segment.total % RECORDS_PER_TURN === 0) await new Promise((resolve) => setImmediate(resolve));
      }
    } catch (error) {
      return damageOf(error, shown, file.path);
    }
  }

  private rows(file: DiskFile, segment: Segment, from: number, limit: number): WalRow[] {
    const to = Math.min(segment.total, from + limit);
    const start = segment.places[Math.floor(from / STRIDE)];
    if (start === undefined || from >= to) return [];
    const decoder = new RecordDecoder([file], start);
    const rows: WalRow[] = [];
    for (let at = Math.floor(from / STRIDE) * STRIDE; at < to; at++) {
      const offset = decoder.lastOffset;
      const record = decoder.next();
      if (record === undefined) break;
      if (at >= from) rows.push(rowOf(record, offset, decoder.lastOffset - offset, decoder.crc));
    }
    return rows;
  }
}

function rowOf(record: Record, offset: number, bytes: number, crc: number): WalRow {
  const type = typeNames.get(record.type) ?? "metadata";
  const row = {
    offset,
    bytes,
    type,
    crc: crc.toString(16).padStart(8, "0"),
    term: 0,
    index: 0,
    operation: "",
    words: "",
  };
  const data = record.data ?? Buffer.alloc(0);
  try {
    switch (type) {
      case "entry": {
        const entry = Entry.decode(data);
        return { ...row, term: entry.term, index: entry.index, ...summarizeEntry(entry) };
      }
      case "state": {
        const { term, vote, commit } = HardState.decode(data);
        return {
          ...row,
          term,
          index: commit,
          words: `commit ${commit}, vote ${vote === 0n ? "none" : idHex(vote)}`,
        };
      }
      case "snapshot": {
        const { term, index } = Snapshot.decode(data);
        return { ...row, term, index, words: `snapshot at index ${index}` };
      }
      case "crc":
        return { ...row, words: "initial CRC of this segment" };
      case "metadata":
        return { ...row, words: metadataText(data) };
    }
  } catch (error) {
    if (error instanceof WireError) return { ...row, words: `cannot be decoded: ${error.message}` };
    throw error;
  }
}

function metadataText(data: Buffer): string {
  const { nodeID, clusterID } = Metadata.decode(data);
  return `member ${idHex(nodeID)} of cluster ${idHex(clusterID)}`;
}
