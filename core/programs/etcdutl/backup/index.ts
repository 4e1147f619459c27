/** Entry point of the `etcdctl backup` implementation, and its error messages. */
import { BboltError } from "../../../etcd/bbolt/errors.ts";
import { GoJsonError } from "../../../etcd/membership/go-json.ts";
import { DiskError } from "../../../base/platform/disk.ts";
import { SnapError } from "../../../etcd/snap/snap-error.ts";
import { WalError } from "../../../etcd/wal/wal-error.ts";
import { BackupError } from "./backup.ts";

export { backup } from "./backup.ts";

/** The message for the user; undefined for an unexpected error. */
export function backupFailure(error: unknown): string | undefined {
  if (error instanceof DiskError)
    return error.code === "ENOENT" ? `open ${error.path}: no such file or directory` : error.message;
  const known =
    error instanceof BackupError ||
    error instanceof BboltError ||
    error instanceof WalError ||
    error instanceof SnapError ||
    error instanceof GoJsonError;
  return known ? error.message : undefined;
}
