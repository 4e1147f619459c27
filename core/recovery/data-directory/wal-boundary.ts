/** Finds where a WAL segment's records continue after damage. */
import type { DiskFile } from "../../base/platform/disk.ts";
import { Reader, WireError } from "../../base/proto/wire.ts";
import { RecordDecoder } from "../../etcd/wal/record-decoder.ts";
import { FRAME_WORD_BYTES, paddingFor, readFrameWord } from "../../etcd/wal/record.ts";
import { WalError } from "../../etcd/wal/wal-error.ts";
import { checkpoint, type Task } from "../etcd-files/index.ts";

/** The start of a record, and the running CRC before it. */
export interface Boundary {
  readonly offset: number;
  readonly crc: number;
}

const CHUNK_BYTES = 256 * 1024;
/** A frame's word, and the record's type and CRC. */
const HEAD_BYTES = 16;
const [TYPE_TAG, CRC_TAG] = [0x08, 0x10] as const;
/** Each attempt reads a record, so a file that is full of false starts must not cause one for each. */
const ATTEMPTS_MAX = 100;

/**
 * Each record stores the running CRC, so the head of one record is enough to verify the next.
 * @param from a multiple of 8
 * @returns the first verified record that follows a record at or after `from`
 */
export async function nextBoundary(file: DiskFile, from: number, task: Task): Promise<Boundary | undefined> {
  const size = file.size();
  const [buffer, zeros] = [Buffer.alloc(CHUNK_BYTES + HEAD_BYTES), Buffer.alloc(CHUNK_BYTES + HEAD_BYTES)];
  let attempts = 0;
  for (let start = from; start < size; start += CHUNK_BYTES) {
    await checkpoint(task, "reading", start, size);
    const bytes = file.readSync(buffer, start);
    // The last segment is preallocated.
    if (buffer.equals(zeros)) continue;
    for (let at = 0; at + HEAD_BYTES < bytes; at += FRAME_WORD_BYTES) {
      const boundary = boundaryAfter(buffer, at, start);
      if (boundary === undefined || boundary.offset >= size) continue;
      if (isVerified(file, boundary)) return boundary;
      if (++attempts === ATTEMPTS_MAX) return undefined;
    }
  }
  return undefined;
}

function boundaryAfter(chunk: Buffer, at: number, chunkOffset: number): Boundary | undefined {
  const body = at + FRAME_WORD_BYTES;
  if (chunk[body] !== TYPE_TAG || chunk[body + 2] !== CRC_TAG) return undefined;
  const frame = readFrameWord(chunk, at);
  if (frame === undefined || frame.padding !== paddingFor(frame.recordBytes)) return undefined;
  const reader = new Reader(chunk);
  reader.position = body + 3;
  try {
    return { offset: chunkOffset + body + frame.recordBytes + frame.padding, crc: reader.uint32(at + HEAD_BYTES) };
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

function isVerified(file: DiskFile, boundary: Boundary): boolean {
  try {
    return new RecordDecoder([file], boundary).next()?.data !== undefined;
  } catch (error) {
    if (error instanceof WalError) return false;
    throw error;
  }
}
