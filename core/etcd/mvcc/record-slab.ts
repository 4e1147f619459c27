/**
 * A slab allocator for records. Records are long-lived (in the Raft log and the backend's batch), so
 * they must not pin pooled buffers or whole network chunks. A separate buffer for each would cost more than the size of
 * most records.
 */

const SLAB_BYTES = 64 * 1024;
const OWN_BUFFER_BYTES = 16 * 1024;

export class RecordSlab {
  private slab = Buffer.alloc(0);
  private used = 0;

  /** An uninitialized buffer of `size` bytes. */
  take(size: number): Buffer {
    if (size > OWN_BUFFER_BYTES) return Buffer.allocUnsafeSlow(size);
    if (this.used + size > this.slab.length) {
      this.slab = Buffer.allocUnsafeSlow(SLAB_BYTES);
      this.used = 0;
    }
    const start = this.used;
    this.used += size;
    return this.slab.subarray(start, this.used);
  }

  /** A copy of `bytes`. */
  copy(bytes: Buffer): Buffer {
    const buffer = this.take(bytes.length);
    buffer.set(bytes);
    return buffer;
  }
}
