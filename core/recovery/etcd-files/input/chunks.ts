/** Streams of bytes that are read on demand, so that memory does not grow with the input. */
import { open } from "node:fs/promises";
import type { Task } from "../task.ts";

const CHUNK_BYTES = 1024 * 1024;

export type Chunks = AsyncIterable<Buffer>;

/**
 * Receives what is wrong with a container. Its reader does not throw: it ends after the last byte that it could unpack.
 */
export type ReportProblem = (problem: string) => void;

export interface RegularFile {
  readonly path: string;
  readonly bytes: number;
}

/** A file in an archive. Its content is available until the next entry is requested. */
export interface ArchiveEntry {
  readonly name: string;
  /** as the archive declares it; 0 if it does not */
  readonly bytes: number;
  /** a string says why it cannot be read */
  readonly content: ((report: ReportProblem) => Chunks) | "encrypted-zip" | "zip-method" | "sparse";
}

/** Reports the position in the file as progress. */
export async function* readRange(file: RegularFile, task: Task, start = 0, end = file.bytes): Chunks {
  const handle = await open(file.path);
  try {
    for (let position = start; position < end;) {
      task.signal?.throwIfAborted();
      const buffer = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, end - position));
      const { bytesRead } = await handle.read(buffer, 0, buffer.length, position);
      if (bytesRead === 0) return;
      position += bytesRead;
      task.onProgress?.({ phase: "unpacking", done: position, total: file.bytes });
      yield buffer.subarray(0, bytesRead);
    }
  } finally {
    await handle.close();
  }
}

/** A stream whose first bytes can be examined before it is read. Call `close` in every case. */
export class PeekableChunks implements Chunks {
  private readonly source: AsyncIterator<Buffer>;
  private readonly peeked: Buffer[] = [];

  constructor(chunks: Chunks) {
    this.source = chunks[Symbol.asyncIterator]();
  }

  /** Call it once. @returns fewer bytes only if the stream is shorter */
  async peek(bytes: number): Promise<Buffer> {
    let length = 0;
    while (length < bytes) {
      const next = await this.source.next();
      if (next.done === true) break;
      this.peeked.push(next.value);
      length += next.value.length;
    }
    return Buffer.concat(this.peeked, Math.min(length, bytes));
  }

  async *[Symbol.asyncIterator](): AsyncIterator<Buffer> {
    yield* this.peeked.splice(0);
    yield* { [Symbol.asyncIterator]: () => this.source };
  }

  async close(): Promise<void> {
    await this.source.return?.();
  }
}
