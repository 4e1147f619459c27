/** Reads a backup from standard input or a named pipe, such as that of `<(age --decrypt ...)`. */
import { constants, openSync } from "node:fs";
import { Socket } from "node:net";
import { addAbortSignal } from "node:stream";
import { BackupError } from "../backup-error.ts";
import type { Task } from "../task.ts";
import type { Chunks } from "./chunks.ts";

/** @param path undefined for standard input */
export async function* readPipe(path: string | undefined, { signal, onProgress }: Task): Chunks {
  if (path === undefined && process.stdin.isTTY)
    throw new BackupError("invalid", "standard input is a terminal. Pipe a backup into it, or name a file.");
  // Not a file stream: its read would block a thread until the writer continues, and could not be canceled.
  const stream =
    path === undefined
      ? process.stdin
      : new Socket({ fd: openSync(path, constants.O_RDONLY | constants.O_NONBLOCK), readable: true, writable: false });
  if (signal !== undefined) addAbortSignal(signal, stream);
  let done = 0;
  for await (const chunk of stream as Chunks) {
    onProgress?.({ phase: "unpacking", done: (done += chunk.length), total: 0 });
    yield chunk;
  }
}
