/**
 * One file on a simulated disk: its current contents, its durable contents, and the unsynced changes between them. It
 * is sparse: only written blocks use memory.
 */
import type { Random } from "./random.ts";

const BLOCK_BYTES = 4096;
/** The unit that a disk writes atomically. */
const SIMULATED_SECTOR_BYTES = 512;

/** A sparse, copy-on-write byte array. */
class SparseBytes {
  size = 0;
  private blocks = new Map<number, Buffer>();
  /** indexes of the blocks that are not shared with a copy */
  private own = new Set<number>();

  get usedBytes(): number {
    return this.blocks.size * BLOCK_BYTES;
  }

  clone(): SparseBytes {
    const twin = new SparseBytes();
    twin.blocks = new Map(this.blocks);
    twin.size = this.size;
    this.own = new Set();
    return twin;
  }

  read(target: Buffer, position: number): number {
    const count = Math.max(0, Math.min(target.length, this.size - position));
    for (let done = 0; done < count;) {
      const index = Math.floor((position + done) / BLOCK_BYTES);
      const within = (position + done) % BLOCK_BYTES;
      const length = Math.min(BLOCK_BYTES - within, count - done);
      const block = this.blocks.get(index);
      if (block) block.copy(target, done, within, within + length);
      else target.fill(0, done, done + length);
      done += length;
    }
    return count;
  }

  write(bytes: Buffer, position: number): void {
    for (let done = 0; done < bytes.length;) {
      const index = Math.floor((position + done) / BLOCK_BYTES);
      const within = (position + done) % BLOCK_BYTES;
      const length = Math.min(BLOCK_BYTES - within, bytes.length - done);
      bytes.copy(this.writable(index), within, done, done + length);
      done += length;
    }
    this.size = Math.max(this.size, position + bytes.length);
  }

  resize(size: number): void {
    if (size < this.size) {
      const last = Math.floor(size / BLOCK_BYTES);
      for (const index of [...this.blocks.keys()].filter((index) => index > last)) {
        this.blocks.delete(index);
        this.own.delete(index);
      }
      if (this.blocks.has(last)) this.writable(last).fill(0, size % BLOCK_BYTES);
    }
    this.size = size;
  }

  private writable(index: number): Buffer {
    const there = this.blocks.get(index);
    if (there !== undefined && this.own.has(index)) return there;
    const block = there === undefined ? Buffer.alloc(BLOCK_BYTES) : Buffer.from(there);
    this.blocks.set(index, block);
    this.own.add(index);
    return block;
  }
}

type Change =
  | { readonly kind: "write"; readonly bytes: Buffer; readonly position: number }
  | { readonly kind: "resize"; readonly size: number };

export class SimulatedInode {
  private seen = new SparseBytes();
  private durable = new SparseBytes();
  private changes: Change[] = [];

  get size(): number {
    return this.seen.size;
  }

  get usedBytes(): number {
    return this.seen.usedBytes;
  }

  read(target: Buffer, position: number): number {
    return this.seen.read(target, position);
  }

  write(bytes: Buffer, position: number): void {
    this.change({ kind: "write", bytes: Buffer.from(bytes), position });
  }

  resize(size: number): void {
    if (size !== this.seen.size) this.change({ kind: "resize", size });
  }

  /** Creates a durable file. @param size the content is padded with zeros to this size */
  static holding(content: Buffer, size: number): SimulatedInode {
    const inode = new SimulatedInode();
    inode.seen.write(content, 0);
    inode.seen.resize(size);
    inode.durable = inode.seen.clone();
    return inode;
  }

  /** A durable copy of the current contents. */
  copy(): SimulatedInode {
    const twin = new SimulatedInode();
    twin.seen = this.seen.clone();
    twin.durable = this.seen.clone();
    return twin;
  }

  sync(): void {
    for (const change of this.changes) apply(this.durable, change);
    this.changes = [];
  }

  /**
   * Simulates a failed fsync: the kernel marks the pages clean, so a later successful fsync does not write them either.
   */
  loseChanges(): void {
    this.changes = [];
  }

  /**
   * Simulates a power failure: each unsynced change is kept, lost, or (for a write) kept in only some of its sectors.
   */
  crash(random: Random): void {
    for (const change of this.changes) {
      const fate = random.below(4);
      if (fate === 0) continue;
      if (fate === 1 && change.kind === "write") this.tear(change.bytes, change.position, random);
      else apply(this.durable, change);
    }
    this.changes = [];
    this.seen = this.durable.clone();
  }

  /** Corrupts a byte at rest; the change is visible immediately and durable. */
  flip(position: number, mask: number): void {
    const byte = Buffer.alloc(1);
    this.seen.read(byte, position);
    byte[0] = (byte[0] as number) ^ mask;
    this.seen.write(byte, position);
    this.durable.write(byte, position);
  }

  private change(change: Change): void {
    apply(this.seen, change);
    this.changes.push(change);
  }

  private tear(bytes: Buffer, position: number, random: Random): void {
    for (let done = 0; done < bytes.length;) {
      const length = Math.min(
        bytes.length - done,
        SIMULATED_SECTOR_BYTES - ((position + done) % SIMULATED_SECTOR_BYTES),
      );
      if (random.below(2) === 0) this.durable.write(bytes.subarray(done, done + length), position + done);
      done += length;
    }
  }
}

function apply(target: SparseBytes, change: Change): void {
  if (change.kind === "write") target.write(change.bytes, change.position);
  else target.resize(change.size);
}
