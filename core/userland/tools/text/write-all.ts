/** Writes a whole buffer to a host's file. File size is capped, because the file is stored on your computer's disk. */
import { fstatSync, writeSync } from "../../../base/platform/confinement/fs.ts";

/** etcd's suggested maximum database size. It stops `yes > file` before the user's disk is full. */
const FILE_BYTES_MAX = 8 * 1024 ** 3;
/** Sizes are checked once per this many bytes. */
const LOOK_BYTES = 4 * 1024 ** 2;
let unseen = 0;

/** @param position the file offset, if not the current one @throws a file system error */
export function writeAll(file: number, bytes: Buffer, position?: number): void {
  unseen += bytes.length;
  if (unseen >= LOOK_BYTES) {
    unseen = 0;
    if (fstatSync(file).size >= FILE_BYTES_MAX)
      throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
  }
  for (let at = 0; at < bytes.length;)
    at += writeSync(file, bytes, at, bytes.length - at, position === undefined ? null : position + at);
}
