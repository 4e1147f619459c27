/** Converts the errors of the file readers into `Damage`, with the location and the path on the host. */
import { BackupError } from "../../recovery/etcd-files/index.ts";
import { BboltError } from "../../etcd/bbolt/errors.ts";
import { DiskError } from "../../base/platform/disk.ts";
import { SnapError } from "../../etcd/snap/snap-error.ts";
import { WalError } from "../../etcd/wal/wal-error.ts";
import type { Damage } from "../../contract/snapshots/damage.ts";

/** @param file path on the host @throws `error` itself if it is not a file error */
export function damageOf(error: unknown, file: string, real: string): Damage {
  if (error instanceof BboltError || error instanceof WalError || error instanceof SnapError) {
    const { offset, expected = "", found = "" } = error;
    return { file, offset: offset ?? null, expected, found, text: error.message.replaceAll(real, file) };
  }
  if (error instanceof BackupError)
    return { file, offset: null, expected: "", found: "", text: `${file}: ${error.message}` };
  if (error instanceof DiskError)
    return { file, offset: null, expected: "", found: error.code, text: error.message.replaceAll(real, file) };
  throw error;
}
