/** Reads the entries that a scan of a WAL has found and verified. */
import { closeSync, openSync, readSync } from "node:fs";
import { Entry } from "../../base/proto/gen/raftpb.ts";
import { Record } from "../../base/proto/gen/walpb.ts";
import { EMPTY } from "../../base/proto/wire.ts";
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
    const [segment, offset] = [segments[index - first]!, offsets[index - first]!];
    if (this.open?.segment !== segment) {
      this.close();
      this.open = { segment, fd: openSync(this.scan.segments[segment]!.path, "r") };
    }
    const { recordBytes } = readFrameWord(this.read(offset, FRAME_WORD_BYTES), 0)!;
    return Entry.decode(Record.decode(this.read(offset + FRAME_WORD_BYTES, recordBytes)).data ?? EMPTY);
  }

  close(): void {
    if (this.open !== undefined) closeSync(this.open.fd);
    this.open = undefined;
    this.chunk = EMPTY;
  }

  private read(offset: number, bytes: number): Buffer {
    if (offset < this.chunkAt || offset + bytes > this.chunkAt + this.chunk.length) {
      const chunk = Buffer.allocUnsafeSlow(Math.max(bytes, CHUNK_BYTES));
      this.chunk = chunk.subarray(0, readSync(this.open!.fd, chunk, 0, chunk.length, offset));
      this.chunkAt = offset;
    }
    return this.chunk.subarray(offset - this.chunkAt, offset - this.chunkAt + bytes);
  }
}
