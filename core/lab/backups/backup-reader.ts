#!/usr/bin/env node
/**
 * The process that reads the open backups, dist/lib/backup-reader.mjs. It keeps long work, a crash and a lack of memory
 * away from the labs. It writes no output, and exits when the lab process is gone.
 */
import { BackupError } from "../../recovery/etcd-files/index.ts";
import { CommandError } from "../../contract/backend.ts";
import type { BackupProgress } from "../../contract/backups/report.ts";
import { ReaderBackups } from "./reader-backups.ts";
import { type FromReader, REPLY_BYTES_MAX, type ToReader } from "./reader-protocol.ts";
import { tooLarge } from "./too-large.ts";

const PROGRESS_MS = 100;

const backups = new ReaderBackups();
const running = new Map<number, AbortController>();

function send(message: FromReader): void {
  // With a callback, a closed channel is not an uncaught error.
  process.send!(message, () => undefined);
}

async function run({ call, name, args }: Extract<ToReader, { type: "call" }>): Promise<void> {
  const abort = new AbortController();
  running.set(call, abort);
  let reportedAt = -Infinity;
  const onProgress = (progress: BackupProgress): void => {
    if (performance.now() - reportedAt < PROGRESS_MS) return;
    reportedAt = performance.now();
    send({ type: "progress", call, progress });
  };
  try {
    const value = await backups.execute(name, args, { signal: abort.signal, onProgress });
    if (Buffer.byteLength(JSON.stringify(value)) > REPLY_BYTES_MAX) throw tooLarge(name);
    send({ type: "reply", call, value });
  } catch (error) {
    send({ type: "error", call, ...describe(error) });
  } finally {
    running.delete(call);
  }
}

function describe(error: unknown): { readonly code: string; readonly message: string } {
  if (error instanceof BackupError || error instanceof CommandError)
    return { code: error.code, message: error.message };
  if (error instanceof Error && "syscall" in error) return { code: "failed", message: error.message };
  // A parser's message quotes its input, which may be a Secret.
  return { code: "failed", message: `internal error: ${error instanceof SyntaxError ? error.name : String(error)}` };
}

process.on("message", (message: ToReader) => {
  if (message.type === "cancel") running.get(message.call)?.abort();
  else void run(message);
});
process.on("disconnect", () => process.exit());
