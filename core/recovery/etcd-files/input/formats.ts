/** Recognizes the format of a file by its first bytes. */
import { open } from "node:fs/promises";
import { constants, gunzipSync } from "node:zlib";
import { decodeText } from "../../../base/platform/decode-text.ts";
import type { BackupContainer } from "../../../contract/backups/report.ts";
import { META_MAGIC } from "../../../etcd/bbolt/meta.ts";
import { PAGE_HEADER_BYTES, pageFlags, readPageHeader } from "../../../etcd/bbolt/page.ts";
import type { RegularFile } from "./chunks.ts";

/** Enough to find a page header behind damaged meta pages and a large value. */
export const HEAD_BYTES = 256 * 1024;
const USUAL_PAGE_BYTES = 4096;
/** The number of pages that are examined in a file whose beginning is not recognized. */
const SAMPLES = 256;
/** Signatures lie within this many bytes. */
const SIGNATURE_BYTES = 1024;

/** Each is a pattern over the first bytes, in hex. */
const BINARY = {
  gzip: /^1f8b08/,
  zlib: /^78(01|5e|9c|da)/,
  // pzstd begins with a skippable frame.
  zstd: /^(28b52ffd|5.2a4d18)/,
  zip: /^504b(0304|0506)/,
  xz: /^fd377a585a00/,
  bzip2: /^425a683[1-9]/,
  lz4: /^04224d18/,
  "7z": /^377abcaf271c/,
  compress: /^1f9d/,
  // Gardener's LZW has no header. These are the codes for the first bytes of a database, and of a delta.
  "gardener-lzw": /^(0001081c|00b7ec11)/,
  // A segment begins with a short record of the type CRC.
  wal: /^0[4-8]000000000000(00|8[1-4])080410/,
  // snappb.Snapshot: a CRC, then a raftpb.Snapshot.
  "raft-snapshot": /^08([89a-f].){0,4}[0-7].12([89a-f].){0,4}[0-7].(0a|12)/,
} as const;

const TEXT = {
  age: /^(age-encryption\.org\/v1\r?\n|\s*-----BEGIN AGE ENCRYPTED FILE-----)/,
  sqlite: /^SQLite format 3\0/,
  "gardener-delta": /^\[\s*\{\s*"etcdEvent"/,
  markup: /^\s*<(!doctype html|html|head|\?xml|error)/i,
} as const;

/** What is recognized, but cannot be read as a backup. */
export type OtherFormat = Exclude<keyof typeof BINARY, BackupContainer> | keyof typeof TEXT | LabFormat | "empty";
type LabFormat = "recording" | "saved-lab";
export type Format = "database" | BackupContainer | OtherFormat | "unknown";

/** @param head the first HEAD_BYTES, or all of a shorter file */
export function formatOf(head: Buffer): Format {
  if (head.length === 0) return "empty";
  if (hasMetaMagic(head)) return "database";
  if (isTar(head)) return "tar";
  // Before the short signatures, which the garbage in a damaged meta page may match.
  for (let offset = USUAL_PAGE_BYTES; offset < head.length; offset += USUAL_PAGE_BYTES)
    if (isDatabasePage(head.subarray(offset), offset)) return "database";
  const binary = matching(BINARY, head.toString("hex", 0, 32));
  if (binary === "gzip") return labFormatOf(head) ?? binary;
  return binary ?? matching(TEXT, decodeText(head.subarray(0, SIGNATURE_BYTES))) ?? "unknown";
}

/** Also recognizes a database whose whole beginning was overwritten. */
export async function formatOfFile({ path, bytes }: RegularFile): Promise<Format> {
  const file = await open(path);
  const read = async (offset: number, length: number): Promise<Buffer> => {
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, offset);
    return buffer.subarray(0, bytesRead);
  };
  try {
    const format = formatOf(await read(0, HEAD_BYTES));
    // The signature of zlib is only two bytes, which garbage may match.
    if (format !== "unknown" && format !== "zlib") return format;
    const step = Math.ceil(bytes / SAMPLES / USUAL_PAGE_BYTES) * USUAL_PAGE_BYTES;
    for (let offset = HEAD_BYTES; offset < bytes; offset += step)
      if (isDatabasePage(await read(offset, PAGE_HEADER_BYTES), offset)) return "database";
    return format;
  } finally {
    await file.close();
  }
}

/** Whether these bytes, found at `offset` of a file, begin the second meta page or a page of the tree. */
function isDatabasePage(bytes: Buffer, offset: number): boolean {
  if (bytes.length < PAGE_HEADER_BYTES) return false;
  const { id, flags } = readPageHeader(bytes);
  if (id === 1) return hasMetaMagic(bytes);
  return id > 1 && id * USUAL_PAGE_BYTES === offset && (flags === pageFlags.leaf || flags === pageFlags.branch);
}

function hasMetaMagic(page: Buffer): boolean {
  return page.length >= PAGE_HEADER_BYTES + 4 && page.readUInt32LE(PAGE_HEADER_BYTES) === META_MAGIC;
}

function isTar(head: Buffer): boolean {
  return /^ustar[\0 ]/.test(head.toString("latin1", 257, 263));
}

function matching<Name extends string>(patterns: Readonly<Record<Name, RegExp>>, text: string): Name | undefined {
  return (Object.keys(patterns) as Name[]).find((name) => patterns[name].test(text));
}

/** Both of the lab's own files are gzip. */
function labFormatOf(head: Buffer): LabFormat | undefined {
  let start: Buffer;
  try {
    start = gunzipSync(head.subarray(0, SIGNATURE_BYTES), { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    // Corruption is reported when the stream is unpacked.
    return undefined;
  }
  const text = start.toString("latin1", 0, SIGNATURE_BYTES);
  if (text.startsWith('{"format":"quorum-lab-recording"')) return "recording";
  return isTar(start) && /^\{\s*"format": ?"quorum-lab"/.test(text.slice(512)) ? "saved-lab" : undefined;
}
