/**
 * The regular files of a zip archive. yauzl reads the central directory. That is at the end of the file, so the entries
 * of a truncated archive are found by their local headers instead.
 */
import { open } from "node:fs/promises";
import { crc32 } from "node:zlib";
import type { Task } from "../task.ts";
import {
  type ArchiveEntry,
  type Chunks,
  PeekableChunks,
  readRange,
  type RegularFile,
  type ReportProblem,
} from "./chunks.ts";
import { inflate } from "./inflate.ts";

const METHODS = { stored: 0, deflated: 8 } as const;
const FLAGS = { encrypted: 0x1, sizesFollowData: 0x8 } as const;
const LOCAL_SIGNATURE = Buffer.from("PK\x03\x04", "latin1");
const LOCAL_HEADER_BYTES = 30;
const NAME_BYTES_MAX = 0xffff;
/** Stands for a size that is in the zip64 field. */
const ZIP64 = 0xffffffff;

type ReadCallback = (error: Error | null, bytesRead?: number) => void;

interface Placement {
  readonly name: string;
  readonly flags: number;
  readonly method: number;
  /** of the compressed data */
  readonly start: number;
  readonly end: number;
  readonly bytes: number;
  readonly crc?: number;
}

/** @param onLink receives the name of each symbolic link, which is not an entry */
export async function* zipEntries(
  file: RegularFile,
  task: Task,
  report: ReportProblem,
  onLink?: (name: string) => void,
): AsyncIterable<ArchiveEntry> {
  let next = 0;
  try {
    for await (const placement of listedEntries(file, onLink)) {
      next = Math.max(next, placement.end);
      yield entryOf(file, task, placement);
    }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall !== undefined) throw error;
    report("the zip archive is truncated or corrupt: its central directory cannot be read");
    for await (const placement of localEntries(file, task, next)) yield entryOf(file, task, placement);
  }
}

async function* listedEntries(file: RegularFile, onLink?: (name: string) => void): AsyncIterable<Placement> {
  const { fromRandomAccessReaderPromise, getFileNameLowLevel, RandomAccessReader } = await import("yauzl");
  const handle = await open(file.path);
  /** yauzl's own reader throws an uncaught exception for a corrupt zip64 offset. */
  class Reader extends RandomAccessReader {
    override read(target: Buffer, at: number, bytes: number, position: number, done: ReadCallback): void {
      handle
        .read(target, at, bytes, Math.min(position, file.bytes))
        .then(({ bytesRead }) => done(null, bytesRead), done);
    }
  }
  try {
    // yauzl rejects absolute names when it decodes them. RKE1 writes such names, and no file is created by name here.
    const options = { decodeStrings: false, validateEntrySizes: false, autoClose: false };
    const zip = await fromRandomAccessReaderPromise(new Reader(), file.bytes, options);
    for await (const entry of zip.eachEntry()) {
      const { generalPurposeBitFlag: flags, compressionMethod: method, uncompressedSize: bytes, crc32: crc } = entry;
      const name = getFileNameLowLevel(flags, entry.fileNameRaw, entry.extraFields, false);
      // The high half of the attributes is a Unix mode.
      const isLink = entry.externalFileAttributes >>> 28 === 0xa;
      if (isLink) onLink?.(name);
      if (isLink || name.endsWith("/")) continue;
      const { fileDataStart: start } = await zip.readLocalFileHeaderPromise(entry, { minimal: true });
      yield { name, flags, method, start, end: start + entry.compressedSize, bytes, crc };
    }
  } finally {
    await handle.close();
  }
}

async function* localEntries(file: RegularFile, task: Task, from: number): AsyncIterable<Placement> {
  for (let offset = await findLocalHeader(file, task, from); offset + LOCAL_HEADER_BYTES <= file.bytes;) {
    const chunks = new PeekableChunks(readRange(file, task, offset));
    const header = await chunks.peek(LOCAL_HEADER_BYTES + NAME_BYTES_MAX).finally(() => chunks.close());
    const [flags, method, compressed] = [header.readUInt16LE(6), header.readUInt16LE(8), header.readUInt32LE(18)];
    const nameEnd = LOCAL_HEADER_BYTES + header.readUInt16LE(26);
    const name = header.toString("utf8", LOCAL_HEADER_BYTES, nameEnd);
    const start = offset + nameEnd + header.readUInt16LE(28);
    const declared = (flags & FLAGS.sizesFollowData) === 0 && compressed !== ZIP64;
    offset = await findLocalHeader(file, task, start + (declared ? compressed : 0));
    // Deflate data marks its own end, and may contain the signature by chance.
    const end = declared ? start + compressed : method === METHODS.deflated ? file.bytes : offset;
    if (!name.endsWith("/")) yield { name, flags, method, start, end, bytes: 0 };
  }
}

/** @returns the file's size if there is none */
async function findLocalHeader(file: RegularFile, task: Task, from: number): Promise<number> {
  let [window, offset] = [Buffer.alloc(0), from];
  for await (const chunk of readRange(file, task, from)) {
    const overlap = window.subarray(1 - LOCAL_SIGNATURE.length);
    offset += window.length - overlap.length;
    window = Buffer.concat([overlap, chunk]);
    const at = window.indexOf(LOCAL_SIGNATURE);
    if (at >= 0) return offset + at;
  }
  return file.bytes;
}

function entryOf(file: RegularFile, task: Task, placement: Placement): ArchiveEntry {
  const { name, flags, method, start, end, bytes, crc } = placement;
  if ((flags & FLAGS.encrypted) !== 0) return { name, bytes, content: "encrypted-zip" };
  if (method !== METHODS.stored && method !== METHODS.deflated) return { name, bytes, content: "zip-method" };
  async function* content(report: ReportProblem): Chunks {
    const stored = readRange(file, task, start, end);
    let computed = 0;
    for await (const chunk of method === METHODS.stored ? stored : inflate("zip", stored, report)) {
      computed = crc32(chunk, computed);
      yield chunk;
    }
    if (crc !== undefined && computed !== crc) report("the zip data does not match its checksum");
  }
  return { name, bytes, content };
}
