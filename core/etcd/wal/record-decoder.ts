/**
 * Decodes records from consecutive WAL segments, checks the running CRC, and distinguishes a torn tail from corruption
 * exactly as etcd does (server/storage/wal/decoder.go). Record data is a view of a read chunk, so it keeps about 1 MiB
 * alive.
 */
import { crc32c } from "../../base/platform/crc32c.ts";
import type { DiskFile } from "../../base/platform/disk.ts";
import { Record } from "../../base/proto/gen/walpb.ts";
import { Reader } from "../../base/proto/wire.ts";
import { FRAME_WORD_BYTES, looksTorn, readFrameWord, recordTypes } from "./record.ts";
import { WalError } from "./wal-error.ts";

const CHUNK_BYTES = 1024 * 1024;

const baseName = (path: string): string => path.slice(Math.max(path.lastIndexOf("/"), path.lastIndexOf("\\")) + 1);

/** A specialized version of the generated codec for the three fields, because startup reads millions of records. */
export function decodeRecord(bytes: Buffer, start: number, end: number): Record {
  const reader = new Reader(bytes);
  reader.position = start;
  const record: Record = { type: 0, crc: 0, data: undefined };
  while (reader.position < end) {
    const key = reader.uint(end);
    if (key === 8) record.type = reader.int(end);
    else if (key === 16) record.crc = reader.uint32(end);
    else if (key === 26) record.data = reader.bytes(end);
    else reader.skip(key, end, Record);
  }
  return record;
}

/** Buffered reading of one file from its start. */
class SegmentReader {
  readonly size: number;
  private chunk: Buffer = Buffer.alloc(0);
  private chunkAt = 0;

  constructor(readonly file: DiskFile) {
    this.size = file.size();
  }

  /** Bytes [position, position + length), fewer at the end of the file. */
  read(position: number, length: number): Buffer {
    const inChunk = position - this.chunkAt;
    if (inChunk + length > this.chunk.length) {
      const wanted = Math.min(Math.max(length, CHUNK_BYTES), Math.max(0, this.size - position));
      const target = Buffer.allocUnsafeSlow(wanted);
      const count = this.file.readSync(target, position);
      this.chunk = target.subarray(0, count);
      this.chunkAt = position;
      return this.chunk.subarray(0, length);
    }
    return this.chunk.subarray(inChunk, inChunk + length);
  }
}

export class RecordDecoder {
  private readonly segments: SegmentReader[];
  private at = 0;
  private offset = 0;
  private running = 0;

  /**
   * @param start a record boundary in the first file and the running CRC at that point; default: the start of the file
   */
  constructor(
    files: readonly DiskFile[],
    start: { readonly offset: number; readonly crc: number } = { offset: 0, crc: 0 },
  ) {
    this.segments = files.map((file) => new SegmentReader(file));
    this.offset = start.offset;
    this.running = start.crc;
  }

  /** The running CRC after the last record. */
  get crc(): number {
    return this.running;
  }

  /** Where the last valid record of the current segment ends. */
  get lastOffset(): number {
    return this.offset;
  }

  /** The file being read, or the last one. */
  get path(): string {
    return this.segments[Math.min(this.at, this.segments.length - 1)]?.file.path ?? "";
  }

  /**
   * The next record; undefined at the clean end of the last segment. CRC records are checked and seed the running CRC.
   * @throws WalError wal.torn, wal.crc, wal.record
   */
  next(): Record | undefined {
    for (;;) {
      const segment = this.segments[this.at];
      if (!segment) return undefined;
      const word = segment.read(this.offset, FRAME_WORD_BYTES);
      if (word.length > 0 && word.length < FRAME_WORD_BYTES)
        throw this.torn(segment, "unexpected EOF", `${FRAME_WORD_BYTES} bytes`, `${word.length} bytes`);
      const frame = word.length === 0 ? undefined : readFrameWord(word, 0);
      if (frame) return this.record(segment, frame.recordBytes, frame.padding);
      this.at++;
      // Keep the offset in the last segment: the writer continues there.
      if (this.at < this.segments.length) this.offset = 0;
      else return undefined;
    }
  }

  private record(segment: SegmentReader, recordBytes: number, padding: number): Record {
    const limit = segment.size - this.offset - padding;
    if (recordBytes > limit) {
      const text =
        `unexpected EOF: [wal] max entry size limit exceeded when reading "${baseName(segment.file.path)}", recBytes: ${recordBytes}, ` +
        `fileSize(${segment.size}) - offset(${this.offset}) - padBytes(${padding}) = entryLimit(${limit})`;
      throw this.torn(segment, text, `a record of at most ${limit} bytes`, `${recordBytes} bytes`);
    }
    const body = segment.read(this.offset + FRAME_WORD_BYTES, recordBytes + padding);
    if (body.length < recordBytes + padding) {
      throw this.torn(segment, "unexpected EOF", `${recordBytes + padding} bytes`, `${body.length} bytes`);
    }
    const record = this.decodeBody(segment, body, recordBytes);
    if (record.type === recordTypes.crc) this.seed(segment, record);
    else this.check(segment, body, record);
    this.offset += FRAME_WORD_BYTES + recordBytes + padding;
    return record;
  }

  private decodeBody(segment: SegmentReader, body: Buffer, recordBytes: number): Record {
    try {
      return decodeRecord(body, 0, recordBytes);
    } catch (cause) {
      if (this.isTorn(body)) throw this.torn(segment, "unexpected EOF", "a record", "a sector of zeros");
      throw new WalError("wal.record", (cause as Error).message, {
        path: segment.file.path,
        offset: this.offset,
        expected: "a walpb.Record",
        found: (cause as Error).message,
        cause,
      });
    }
  }

  private check(segment: SegmentReader, body: Buffer, record: Record): void {
    const computed = record.data ? crc32c(record.data, this.running) : this.running;
    if (computed !== record.crc) {
      const position = `in file '${baseName(segment.file.path)}' at position: ${this.offset}`;
      if (this.isTorn(body))
        throw this.torn(segment, `unexpected EOF: ${position}`, record.crc.toString(16), computed.toString(16));
      throw this.mismatch(segment, record.crc, computed, position);
    }
    this.running = computed;
  }

  /** A reader that starts in the middle of the WAL has a CRC of 0 and accepts the segment's value. */
  private seed(segment: SegmentReader, record: Record): void {
    if (this.running !== 0 && this.running !== record.crc) throw this.mismatch(segment, record.crc, this.running);
    this.running = record.crc;
  }

  private isTorn(body: Buffer): boolean {
    return this.at === this.segments.length - 1 && looksTorn(body, this.offset + FRAME_WORD_BYTES);
  }

  private torn(segment: SegmentReader, text: string, expected: string, found: string): WalError {
    return new WalError("wal.torn", text, { path: segment.file.path, offset: this.offset, expected, found });
  }

  private mismatch(segment: SegmentReader, expected: number, computed: number, position?: string): WalError {
    const text =
      "walpb: crc mismatch" +
      (position ? `: expected: ${expected.toString(16)} computed: ${computed.toString(16)}: ${position}` : "");
    return new WalError("wal.crc", text, {
      path: segment.file.path,
      offset: this.offset,
      expected: expected.toString(16),
      found: computed.toString(16),
    });
  }
}
