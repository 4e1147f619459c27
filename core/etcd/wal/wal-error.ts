/**
 * Write-ahead log (WAL) errors, with etcd's messages (server/storage/wal). The fields give the location and details.
 */

export type WalErrorCode =
  /** a crash tore the last record; a repair can drop it */
  | "wal.torn"
  | "wal.crc"
  /** a record that cannot be decoded */
  | "wal.record"
  | "wal.block_type"
  | "wal.metadata_conflict"
  | "wal.snapshot_mismatch"
  | "wal.snapshot_not_found"
  | "wal.out_of_range"
  | "wal.file_not_found"
  | "wal.sequence"
  | "wal.exists"
  | "wal.locked"
  /** a call in the wrong state: save before readAll, readAll twice, anything after close */
  | "wal.state"
  | "wal.snapshot_invalid"
  /** a write or fsync failed earlier; nothing more is accepted */
  | "wal.failed";

export class WalError extends Error {
  override readonly name = "WalError";
  /** file or directory */
  readonly path: string;
  /** the file offset of the affected record */
  readonly offset: number | undefined;
  readonly expected: string | undefined;
  readonly found: string | undefined;

  constructor(
    readonly code: WalErrorCode,
    message: string,
    where: { path: string; offset?: number; expected?: string; found?: string; cause?: unknown },
  ) {
    super(message, where.cause === undefined ? undefined : { cause: where.cause });
    this.path = where.path;
    this.offset = where.offset;
    this.expected = where.expected;
    this.found = where.found;
  }
}
