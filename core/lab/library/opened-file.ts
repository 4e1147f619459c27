/**
 * A file that the user opens with the app, such as by a double click: detects its type, and copies a snapshot to a
 * host.
 */
import { statSync } from "node:fs";
import { copyFile, open, rename, utimes } from "node:fs/promises";
import { parse } from "node:path";
import { decodeMetaPage, isBadMeta } from "../../etcd/bbolt/meta.ts";
import { CommandError } from "../../contract/backend.ts";
import { beginsAsRecording } from "../../contract/recording-pack.ts";
import type { HostFiles } from "../../userland/world.ts";

const HEAD_BYTES = 80;
const GZIP = 0x1f8b;

/**
 * Detects the type from the first bytes, because snapshots have no standard extension. @throws CommandError for any
 * other file; a system error
 */
export async function kindOfFile(path: string): Promise<"recording" | "saved lab" | "snapshot"> {
  const head = Buffer.alloc(HEAD_BYTES);
  const file = await open(path, "r");
  await file.read(head, 0, HEAD_BYTES, 0).finally(() => file.close());
  if (beginsAsRecording(head)) return "recording";
  if (head.readUInt16BE(0) === GZIP) return "saved lab";
  if (!isBadMeta(decodeMetaPage(head))) return "snapshot";
  throw new CommandError("failed", `${path} is not an etcd snapshot, a saved lab or a recording`);
}

/**
 * Copies a file into a host's /root, with a number appended if the name is taken. Does nothing if a copy with the same
 * size and modification time exists.
 */
export async function copyToHome(path: string, files: HostFiles): Promise<void> {
  const { name, ext } = parse(path);
  const { size, mtime } = statSync(path);
  for (let n = 1; ; n++) {
    const copy = files.real(`/root/${name}${n === 1 ? "" : `-${n}`}${ext}`);
    const there = statSync(copy, { throwIfNoEntry: false });
    if (there?.size === size && there.mtime.getTime() === mtime.getTime()) return;
    if (there !== undefined) continue;
    const part = files.real(`/root/${name}.part`);
    await copyFile(path, part);
    await utimes(part, mtime, mtime);
    return rename(part, copy);
  }
}
