/**
 * Converts file errors into exit errors. Messages about a damaged file give its path, the offset, and the expected and
 * actual values.
 */
import { RecordError } from "../../etcd/backend/number-record.ts";
import { BboltError } from "../../etcd/bbolt/errors.ts";
import { InitialClusterError } from "../../etcd/membership/initial-cluster.ts";
import { SnapError } from "../../etcd/snap/snap-error.ts";
import { WireError } from "../../base/proto/wire.ts";
import { WalError } from "../../etcd/wal/wal-error.ts";
import { DiskError } from "../../base/platform/disk.ts";
import { Exit, ExitError } from "../cobra/command.ts";
import { SnapshotError } from "./restore-member.ts";

export async function withExitErrors<T>(action: () => Promise<T>, prefix?: (message: string) => string): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (
      error instanceof ExitError ||
      !(
        error instanceof BboltError ||
        error instanceof DiskError ||
        error instanceof InitialClusterError ||
        error instanceof WalError ||
        error instanceof SnapError ||
        error instanceof RecordError ||
        error instanceof WireError ||
        error instanceof SnapshotError
      )
    )
      throw error;
    const text = goText(error);
    throw new ExitError(Exit.Error, prefix === undefined ? text : prefix(text), { cause: error });
  }
}

/** etcd's message for a file that is missing, locked or a directory. */
function goText(error: Error): string {
  if (error instanceof DiskError && error.code === "EWOULDBLOCK")
    return `failed to open database ${error.path}: timeout`;
  if (error instanceof DiskError && error.code === "EISDIR") return "invalid database";
  if (!(error instanceof DiskError) || error.code !== "ENOENT" || error.operation === "stat") return error.message;
  return `open ${error.path}: no such file or directory`;
}
