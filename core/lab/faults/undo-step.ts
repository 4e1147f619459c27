/** Undoes one change that a file fault made. Data that was written since then is never overwritten. */
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { isPathConflict } from "../../base/platform/node/path-conflicts.ts";
import { renameSync } from "../../base/platform/node/rename.ts";
import { readAt } from "../disk/damage-targets.ts";
import {
  type BytesUndo,
  hostPathOf,
  type MovedUndo,
  realPathOfOriginal,
  realPathOnHost,
  shownPathOf,
  type Undo,
} from "./undo-records.ts";

const WAL_DIRECTORY = "member/wal";
const OUTSIDE = "it names a file outside of the lab";

/** The damaged bytes no longer exist. */
export const OVERWRITTEN = "the damaged bytes have been overwritten since";

/** @returns "" on success, otherwise the reason */
export function undoStep(directory: string, undo: Undo): string {
  try {
    const real = realPathOnHost(directory, hostPathOf(undo));
    if (real === undefined) return OUTSIDE;
    if (undo.how === "bytes") return restoreBytes(real, undo);
    const original = realPathOfOriginal(directory, undo.to);
    return original === undefined ? OUTSIDE : restoreOriginal(real, original, undo);
  } catch (error) {
    if (!isPathConflict(error)) throw error;
    return `another file or directory is in the way of ${shownPathOf(undo)}`;
  }
}

function restoreBytes(real: string, undo: BytesUndo): string {
  const [before, after] = [Buffer.from(undo.before, "base64"), Buffer.from(undo.after, "base64")];
  if (!existsSync(real)) return `${shownPathOf(undo)} does not exist`;
  if (!readAt(real, undo.offset, after.length).equals(after)) return OVERWRITTEN;
  overwrite(real, undo.offset, before);
  return "";
}

function restoreOriginal(real: string, original: string, undo: MovedUndo): string {
  const shown = shownPathOf(undo);
  if (!existsSync(original)) return `the original of ${shown} is not in this lab`;
  if (existsSync(real) && statSync(original).isDirectory()) {
    const wal = join(real, WAL_DIRECTORY);
    if (existsSync(wal) && readdirSync(wal).length > 0)
      return `${shown} holds new data (stop etcd and move that directory away first)`;
    // left by a start that failed
    rmSync(real, { recursive: true });
  } else if (existsSync(real) && !holds(real, undo.written))
    return `${shown} has been changed since (move it away first)`;
  mkdirSync(dirname(real), { recursive: true });
  renameSync(original, real);
  return "";
}

/** @param content base64 */
export function holds(path: string, content: string): boolean {
  return existsSync(path) && statSync(path).isFile() && readFileSync(path).equals(Buffer.from(content, "base64"));
}

export function overwrite(path: string, offset: number, bytes: Buffer): void {
  const file = openSync(path, "r+");
  try {
    writeSync(file, bytes, 0, bytes.length, offset);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
