/** A snapshot on its way into a file. Its last 32 bytes are the digest of all before them: checked here, kept in the file. */
import { createHash } from "node:crypto";
import type { FileHandle } from "node:fs/promises";
import { writeSync } from "../../ground/platform/rights/fs.ts";

const TRAILER_BYTES = 32;
/** Holds a message with etcd's blob of 32 KiB. */
const MESSAGE_BYTES = 33 * 1024;
/** Handed to the disk while more comes: the last sync has little left to do. */
const SYNC_BYTES = 8 * 1024 * 1024;

export class SnapshotDownload {
  bytes = 0;
  private readonly digest = createHash("sha256");
  /** the last bytes so far, which are not in the digest */
  private tail = Buffer.alloc(0);
  private readonly lent = new Set<ArrayBufferLike>();
  private readonly spare: ArrayBufferLike[] = [];
  private syncing: Promise<void> | undefined;
  private syncedAt = 0;

  constructor(private readonly file: FileHandle) {}

  /** For the messages of the stream: it serves again once a blob in it was added. */
  readonly memory = (bytes: number): Buffer => {
    if (bytes > MESSAGE_BYTES) return Buffer.allocUnsafe(bytes);
    const memory = this.spare.pop() ?? new ArrayBuffer(MESSAGE_BYTES);
    this.lent.add(memory);
    return Buffer.from(memory, 0, bytes);
  };

  /** Writes on the spot: copying so little to the kernel takes less than handing it to a thread. @throws NodeJS.ErrnoException */
  add(blob: Buffer): void {
    // a short write is how a nearly full disk answers: the rest tells why
    for (let written = 0; written < blob.length;) written += writeSync(this.file.fd, blob, written);
    this.bytes += blob.length;
    this.hash(blob);
    if (this.lent.delete(blob.buffer)) this.spare.push(blob.buffer);
    if (this.syncing === undefined && this.bytes - this.syncedAt >= SYNC_BYTES) this.syncEarly();
  }

  /** @throws NodeJS.ErrnoException of an early sync too: the kernel tells of a failure only once */
  async durable(): Promise<void> {
    await this.syncing;
    await this.file.sync();
  }

  /** What is wrong with all that was added, in etcd's words. */
  flaw(): string | undefined {
    if (this.bytes % 512 !== TRAILER_BYTES) return `sha256 checksum not found [bytes: ${this.bytes}]`;
    const computed = this.digest.digest();
    return computed.equals(this.tail) ? undefined : `expected sha256 [${[...this.tail].join(" ")}], got [${[...computed].join(" ")}]`;
  }

  private hash(blob: Buffer): void {
    const whole = blob.length >= TRAILER_BYTES;
    if (whole) this.digest.update(this.tail);
    const seen = whole ? blob : Buffer.concat([this.tail, blob]);
    const cut = Math.max(0, seen.length - TRAILER_BYTES);
    this.digest.update(seen.subarray(0, cut));
    this.tail = Buffer.from(seen.subarray(cut));
  }

  private syncEarly(): void {
    this.syncedAt = this.bytes;
    this.syncing = this.file.datasync();
    // one that failed stays, for `durable`
    this.syncing.then(
      () => (this.syncing = undefined),
      () => undefined,
    );
  }
}
