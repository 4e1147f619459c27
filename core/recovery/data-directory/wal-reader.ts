/** Reads the entries that a scan of a WAL has found and verified. */
import { closeSync, openSync, readSync } from "node:fs";
import { Entry } from "../../base/proto/gen/raftpb.ts";
import { EMPTY } from "../../base/proto/wire.ts";
import { decodeRecord } from "../../etcd/wal/record-decoder.ts";
import { FRAME_WORD_BYTES, readFrameWord } from "../../etcd/wal/record.ts";
import type { EntryRun } from "./wal-runs.ts";
import type { WalScan } from "./wal-scan.ts";

const CHUNK_BYTES = 64 * 1024;

export class WalReader {
  private open: { readonly segment: number; readonly fd: number } | undefined;
  private chunk: Buffer = EMPTY;
  private chunkAt = 0;

  constructor(readonly scan: WalScan) {}

  /** The entry's data is a view of a larger buffer, so copy what you keep. */
  entry({ first, segments, offsets }: EntryRun, index: number): Entry {
    const segment = segments[index - first]!;
    const offset = offsets[index - first]!;
    if (this.open?.segment !== segment) {
      this.close();
      this.open = { segment, fd: openSync(this.scan.segments[segment]!.path, "r") };
    }
    const word = this.load(offset, FRAME_WORD_BYTES);
    const { recordBytes } = readFrameWord(this.chunk, word)!;
    const start = this.load(offset + FRAME_WORD_BYTES, recordBytes);
    return Entry.decode(
      decodeRecord(this.chunk, start, Math.min(start + recordBytes, this.chunk.length)).data ?? EMPTY,
    );
  }

  close(): void {
    if (this.open !== undefined) closeSync(this.open.fd);
    this.open = undefined;
    this.chunk = EMPTY;
  }

  /** @returns the position of these bytes in `chunk` */
  private load(offset: number, bytes: number): number {
    if (offset < this.chunkAt || offset + bytes > this.chunkAt + this.chunk.length) {
      const chunk = Buffer.allocUnsafeSlow(Math.max(bytes, CHUNK_BYTES));
      this.chunk = chunk.subarray(0, readSync(this.open!.fd, chunk, 0, chunk.length, offset));
      this.chunkAt = offset;
    }
    return offset - this.chunkAt;
  }
}
