/**
 * Writes a snapshot stream to a file. The last 32 bytes are the SHA-256 digest of the rest; they are verified here and
 * kept in the file.
 */
import { createHash } from "node:crypto";
import type { FileHandle } from "node:fs/promises";
import { writeSync, writevSync } from "../../base/platform/permissions/fs.ts";
import { DIGEST_BYTES, hasDigest } from "../../base/platform/snapshot-digest.ts";

/** Holds a message with etcd's blob of 32 KiB. */
const MESSAGE_BYTES = 33 * 1024;
/** The number of blobs per write. */
const BLOBS_A_WRITE = 8;
/** Sync after this many bytes during the download, so that the final sync is short. */
const SYNC_BYTES = 8 * 1024 * 1024;

export class SnapshotDownload {
  bytes = 0;
  private readonly digest = createHash("sha256");
  /** the latest blobs, not yet written or hashed, which may contain the trailer */
  private readonly held: Buffer[] = [];
  private readonly lent = new Set<ArrayBufferLike>();
  private readonly spare: ArrayBufferLike[] = [];
  private syncing: Promise<void> | undefined;
  private syncedAt = 0;

  constructor(private readonly file: FileHandle) {}

  /** Allocates buffers for stream messages. A buffer is reused once its blob has been written. */
  readonly memory = (bytes: number): Buffer => {
    if (bytes > MESSAGE_BYTES) return Buffer.allocUnsafe(bytes);
    const memory = this.spare.pop() ?? new ArrayBuffer(MESSAGE_BYTES);
    this.lent.add(memory);
    return Buffer.from(memory, 0, bytes);
  };

  /** Writes synchronously, which is faster than a thread handoff for so little data. @throws NodeJS.ErrnoException */
  add(blob: Buffer): void {
    this.bytes += blob.length;
    if (this.held.push(blob) > BLOBS_A_WRITE) this.writeAllButTrailer();
  }

  /**
   * Call after the last blob. @throws NodeJS.ErrnoException, also from an earlier sync, because the kernel reports a
   * failure only once
   */
  async durable(): Promise<void> {
    this.write(this.held);
    await this.syncing;
    await this.file.sync();
  }

  /** Verifies the downloaded data, and returns etcd's error message on failure. */
  flaw(): string | undefined {
    if (!hasDigest(this.bytes)) return `sha256 checksum not found [bytes: ${this.bytes}]`;
    const rest = Buffer.concat(this.held);
    const computed = this.digest.update(rest.subarray(0, -DIGEST_BYTES)).digest();
    const trailer = rest.subarray(-DIGEST_BYTES);
    return computed.equals(trailer)
      ? undefined
      : `expected sha256 [${[...trailer].join(" ")}], got [${[...computed].join(" ")}]`;
  }

  private writeAllButTrailer(): void {
    let count = this.held.length;
    for (let kept = 0; kept < DIGEST_BYTES && count > 0;) kept += this.held[--count]!.length;
    const blobs = this.held.splice(0, count);
    this.write(blobs);
    for (const blob of blobs) {
      this.digest.update(blob);
      if (this.lent.delete(blob.buffer)) this.spare.push(blob.buffer);
    }
    if (this.syncing === undefined && this.bytes - this.syncedAt >= SYNC_BYTES) this.syncEarly();
  }

  private write(blobs: Buffer[]): void {
    const bytes = blobs.reduce((sum, { length }) => sum + length, 0);
    let written = writevSync(this.file.fd, blobs);
    // a nearly full disk causes a short write; writing the rest returns the error
    while (written < bytes) written += writeSync(this.file.fd, Buffer.concat(blobs), written);
  }

  private syncEarly(): void {
    this.syncedAt = this.bytes;
    this.syncing = this.file.datasync();
    // a failed sync is kept, so that `durable` reports it
    this.syncing.then(
      () => (this.syncing = undefined),
      () => undefined,
    );
  }
}
