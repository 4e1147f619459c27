/** Appends the audit log to a file, or writes it to standard output. */
import { dirname } from "node:path";
import type { Log } from "./log.ts";
import { createWriteStream, mkdirSync } from "../../base/platform/confinement/fs.ts";

/** The buffer limit for a slow disk, in bytes; further lines are dropped and counted. */
const WAITING_MAX = 4 * 1024 * 1024;
const MODE = 0o600;

export interface AuditWriter {
  write(line: string): void;
  close(): void;
}

/** @param stdout receives the lines if the path is "-" */
export function auditWriter(
  { path, policy }: { readonly path: string; readonly policy: object | undefined },
  log: Log,
  stdout: (line: string) => void,
): AuditWriter {
  if (path === "" || policy === undefined) return { write: () => undefined, close: () => undefined };
  if (path === "-") return { write: stdout, close: () => undefined };
  mkdirSync(dirname(path), { recursive: true });
  const stream = createWriteStream(path, { flags: "a", mode: MODE });
  let dropped = 0;
  stream.on("error", (error) => log(`Error in audit plugin 'log' affecting 1 audit events: ${error.message}`, "E"));
  return {
    write: (line) => {
      if (stream.destroyed) return;
      if (stream.writableLength > WAITING_MAX) dropped++;
      else stream.write(line);
    },
    close: () => {
      if (dropped > 0) log(`Error in audit plugin 'log' affecting ${dropped} audit events: the disk was too slow`, "E");
      stream.end();
    },
  };
}
