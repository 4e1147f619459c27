/**
 * Chooses an instructive byte to corrupt: one that the file format protects, or the one kind that nothing protects (a
 * database value, since bbolt has checksums only in its meta pages). Read-only.
 */
import { openSync, readSync, closeSync, fstatSync } from "node:fs";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { FRAME_WORD_BYTES, readFrameWord } from "../../etcd/wal/record.ts";
import type { DataFileKind, WalRow } from "../../contract/members/data-dir.ts";
import type { FileRegion } from "../../contract/faults/commands.ts";
import { CommandError } from "../../contract/backend.ts";
import { PageMap } from "./page-map.ts";
import { stableRead } from "./stable-read.ts";
import type { WalRecords } from "./wal-records.ts";

/** Offsets of the flags in a page header and of the transaction ID in a meta page (bbolt's db.go, page.go). */
const PAGE_FLAGS_AT = 8;
const META_TXID_AT = 16 + 48;
const SECTOR_BYTES = 512;
/** How many records to search for one that crosses a sector boundary. */
const LAST_RECORDS = 256;

/** The byte's offset, and a description of what is stored there. */
export interface DamageTarget {
  readonly offset: number;
  readonly what: string;
}

export interface DamageTargetQuery {
  readonly real: string;
  /** path on the host */
  readonly shown: string;
  readonly kind: DataFileKind;
  readonly region: FileRegion;
  /** used with region "offset" */
  readonly offset: number;
}

/** @throws CommandError "failed" if there is no such byte; the errors of the format readers */
export async function findDamageTarget(query: DamageTargetQuery, wal: WalRecords): Promise<DamageTarget> {
  const size = sizeOf(query.real);
  if (query.region === "offset") {
    if (query.offset >= size) throw new CommandError("failed", `${query.shown} has ${size} bytes`);
    return { offset: query.offset, what: "" };
  }
  if (size === 0) throw new CommandError("failed", `${query.shown} is empty`);
  if (query.kind === "wal") return walSpot(query, wal);
  if (query.kind === "database") return databaseSpot(query);
  return { offset: { start: 0, middle: Math.floor(size / 2), end: size - 1 }[query.region], what: "" };
}

async function walSpot({ real, shown, region }: DamageTargetQuery, wal: WalRecords): Promise<DamageTarget> {
  const { total } = await wal.page(real, shown, 0, 1);
  if (total === 0) throw new CommandError("failed", `${shown} has no complete record`);
  // skip the first record, which only holds the initial CRC
  const at = { start: Math.min(1, total - 1), middle: Math.floor(total / 2), end: total - 1, offset: 0 }[region];
  const row = (await wal.page(real, shown, at, 1)).rows[0];
  if (row === undefined) throw new CommandError("failed", `${shown} was overwritten while it was being read`);
  return {
    offset: row.offset + FRAME_WORD_BYTES + Math.floor(bodyBytes(real, row) / 2),
    what: `in record ${at + 1} of ${total}, ${recordText(row)}`,
  };
}

function recordText({ type, index, operation }: WalRow): string {
  return type === "entry" ? `entry ${index} (${operation})` : type;
}

function bodyBytes(real: string, row: WalRow): number {
  return readFrameWord(readAt(real, row.offset, FRAME_WORD_BYTES), 0)?.recordBytes ?? row.bytes - FRAME_WORD_BYTES;
}

async function databaseSpot({ real, shown, region }: DamageTargetQuery): Promise<DamageTarget> {
  return stableRead(real, async (database, transaction) => {
    const { pageSize, meta } = database;
    if (region === "start") {
      const page = meta.txid % 2;
      return { offset: page * pageSize + META_TXID_AT, what: `in meta page ${page}, the current one` };
    }
    const map = await PageMap.of(database, transaction);
    if (region === "middle") {
      for (let id = map.total - 1; id > 1; id--) {
        const row = map.row(id);
        if (row.kind === "leaf" || row.kind === "branch")
          return {
            offset: id * pageSize + PAGE_FLAGS_AT,
            what: `in the header of page ${id}${row.bucket === "" ? "" : `, bucket ${row.bucket}`}`,
          };
      }
      throw new CommandError("failed", `${shown} has no page with data`);
    }
    const bucket = transaction.bucket(Buffer.from("key"));
    const cursor = bucket?.cursor();
    for (let valid = cursor?.last() ?? false; valid && cursor !== undefined; valid = cursor.previous()) {
      const record = cursor.value;
      const { key, value, modRevision } = KeyValue.decode(record);
      if (value.length === 0) continue;
      const within = value.byteOffset - record.byteOffset + value.length - 1;
      const start = placeOf(real, pageSize, map, record);
      if (start !== undefined)
        return { offset: start + within, what: `in the value of ${key.toString("utf8")} at revision ${modRevision}` };
    }
    throw new CommandError("failed", `${shown} has no values yet`);
  });
}

/** The file offset of these bytes, in a page that is in use. */
function placeOf(real: string, pageSize: number, map: PageMap, bytes: Buffer): number | undefined {
  for (let id = map.total - 1; id > 1; id--) {
    const row = map.row(id);
    if (row.kind !== "leaf") continue;
    const at = readAt(real, id * pageSize, (row.overflow + 1) * pageSize).indexOf(bytes);
    if (at >= 0) return id * pageSize + at;
  }
  return undefined;
}

/** The range that a torn write loses: from a sector boundary inside a record to the end of the written data. */
export interface TornWrite {
  /** offset of the torn record */
  readonly recordAt: number;
  readonly from: number;
  readonly to: number;
}

/** @throws CommandError "failed" if nothing has been written */
export async function lastWrite(real: string, shown: string, wal: WalRecords): Promise<TornWrite> {
  const { total, end } = await wal.page(real, shown, 0, 1);
  const { rows } = await wal.page(real, shown, Math.max(0, total - LAST_RECORDS), LAST_RECORDS);
  const last = rows.at(-1);
  if (last === undefined) throw new CommandError("failed", `${shown} has no complete record`);
  for (const { offset, bytes } of rows.toReversed()) {
    const boundary = Math.floor((offset + bytes - 1) / SECTOR_BYTES) * SECTOR_BYTES;
    if (boundary > offset + FRAME_WORD_BYTES) return { recordAt: offset, from: boundary, to: end };
  }
  // no record crosses a sector boundary, so the body of the last record is lost instead
  return { recordAt: last.offset, from: last.offset + FRAME_WORD_BYTES, to: end };
}

export function readAt(path: string, offset: number, length: number): Buffer {
  const file = openSync(path, "r");
  try {
    const bytes = Buffer.alloc(length);
    return bytes.subarray(0, readSync(file, bytes, 0, length, offset));
  } finally {
    closeSync(file);
  }
}

function sizeOf(path: string): number {
  const file = openSync(path, "r");
  try {
    return fstatSync(file).size;
  } finally {
    closeSync(file);
  }
}
