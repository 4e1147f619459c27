/** Shared by od, xxd and hexdump: reads input in rows of bytes. */
import { fileError } from "../../../base/platform/errno-text.ts";
import { bytesOf } from "../shared/sizes.ts";
import { ToolError, type Tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";

export const visible = (row: Buffer): string => row.toString("latin1").replace(/[^\x20-\x7e]/g, ".");

export function numberOf(text: string | undefined, otherwise: number): number {
  if (text === undefined) return otherwise;
  const value = /^0x[\da-f]+$/i.test(text)
    ? Number.parseInt(text, 16)
    : /^0[0-7]+$/.test(text)
      ? Number.parseInt(text, 8)
      : bytesOf(text);
  if (value === undefined) throw new ToolError(`invalid number ‘${text}’`);
  return value;
}

/** Small enough that processing one batch does not block the event loop. */
const BATCH_BYTES = 8192;

/**
 * The concatenated bytes of files, in batches of whole rows. A dump of a database starts immediately, and stops when
 * its reader exits.
 */
export class Dump {
  /** offset of the current batch across all files; finally, the end offset */
  at: number;
  readonly from: number;
  private readonly end: number;
  private before: Buffer | undefined;
  private starred = false;

  constructor(
    private readonly call: Tool,
    skip: string | undefined,
    length: string | undefined,
    private readonly files: readonly string[] = call.words.length === 0 ? ["-"] : call.words,
  ) {
    this.at = this.from = numberOf(skip, 0);
    this.end = this.from + numberOf(length, Infinity);
  }

  /** Only the last batch may end in the middle of a row. */
  async *batches(rowBytes: number): AsyncGenerator<Buffer> {
    const most = Math.ceil(BATCH_BYTES / rowBytes) * rowBytes;
    let left: Buffer = Buffer.alloc(0);
    for await (const piece of this.pieces()) {
      left = Buffer.concat([left, piece]);
      while (left.length >= rowBytes) {
        const batch = left.subarray(0, Math.min(most, left.length - (left.length % rowBytes)));
        yield batch;
        this.at += batch.length;
        left = left.subarray(batch.length);
        await this.call.io.stdout.drained?.();
      }
    }
    if (left.length > 0) yield left;
    this.at += left.length;
  }

  /** Writes the rows, replacing repeated rows with a single `*`. */
  async write(rowBytes: number, shown: (row: Buffer, at: number) => string): Promise<void> {
    const squeezes = !this.call.has("v");
    for await (const batch of this.batches(rowBytes)) {
      let text = "";
      for (let at = 0; at < batch.length; at += rowBytes) {
        const row = batch.subarray(at, at + rowBytes);
        const isSame = squeezes && this.before?.equals(row) === true;
        text += isSame ? (this.starred ? "" : "*\n") : shown(row, this.at + at);
        [this.before, this.starred] = [row, isSame];
      }
      this.call.write(text);
    }
  }

  private async *pieces(): AsyncGenerator<Buffer> {
    const { call, from, end } = this;
    let at = 0;
    for (const file of this.files) {
      try {
        for await (const piece of call.pieces(file)) {
          yield piece.subarray(Math.max(0, from - at), end - at);
          at += piece.length;
          if (at < end) continue;
          if (file === "-") call.io.stdin.unread?.(piece.subarray(piece.length - (at - end)));
          return;
        }
      } catch (error) {
        if (call.io.signal.aborted) throw error;
        call.fail(`${quotedIfNeeded(file)}: ${fileError(error)}`);
      }
    }
  }
}
