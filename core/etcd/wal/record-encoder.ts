/** Encodes WAL records into frames with the running CRC. No I/O: `take` returns the bytes. */
import { crc32c } from "../../base/platform/crc32c.ts";
import type { Codec } from "../../base/proto/wire.ts";
import { sizeUint, Writer } from "../../base/proto/wire.ts";
import { FRAME_WORD_BYTES, paddingFor, recordTypes, writeFrameWord } from "./record.ts";

const SLAB_BYTES = 256 * 1024;
/** The frame word, type, CRC tag, longest CRC varint and data tag. The data length and padding are extra. */
const HEAD_ROOM = FRAME_WORD_BYTES + 2 + 6 + 1;
const LONGEST_CRC = 5;

export class RecordEncoder {
  private slab: Buffer = Buffer.allocUnsafeSlow(SLAB_BYTES);
  private writer = new Writer(this.slab);
  private taken = 0;
  private full: Buffer[] = [];
  private waiting = 0;
  /** filled slabs, oldest first, each with the total number of bytes encoded up to its end */
  private readonly left: { readonly slab: Buffer; readonly end: number }[] = [];
  private spare: Buffer | undefined;
  private encoded = 0;
  private released = 0;

  /** @param crc running value to continue from */
  constructor(private running: number) {}

  get crc(): number {
    return this.running;
  }

  /** Bytes encoded and not yet taken. */
  get pendingBytes(): number {
    return this.waiting;
  }

  /** Appends one record whose data is `message`. */
  encode<T>(type: number, codec: Codec<T>, message: T): void {
    const length = codec.size(message);
    this.append(type, length, () => codec.write(message, this.writer));
  }

  /** @param data undefined for a record without data, which differs from one with empty data */
  encodeBytes(type: number, data: Buffer | undefined): void {
    if (data) {
      this.append(type, data.length, () => this.writer.buffer.set(data, this.writer.position));
    } else this.appendBare(type);
  }

  /** Appends the first record of every segment, which contains the running CRC. */
  encodeCrc(): void {
    this.appendBare(recordTypes.crc);
  }

  /** All frames since the last call, in order. */
  take(): Buffer[] {
    const buffers = this.full;
    this.full = [];
    if (this.writer.position > this.taken) buffers.push(this.slab.subarray(this.taken, this.writer.position));
    this.taken = this.writer.position;
    this.waiting = 0;
    return buffers;
  }

  /**
   * Releases the oldest `bytes` that were taken, once they are written or discarded. A fully released slab is reused.
   */
  release(bytes: number): void {
    this.released += bytes;
    for (let first = this.left[0]; first !== undefined && first.end <= this.released; first = this.left[0]) {
      if (first.slab.length === SLAB_BYTES) this.spare = first.slab;
      this.left.shift();
    }
  }

  private append(type: number, length: number, writeData: () => void): void {
    const lengthBytes = sizeUint(length);
    this.reserve(HEAD_ROOM + lengthBytes + length + 7);
    const { writer } = this;
    const buffer = writer.buffer;
    const start = writer.position;
    // Place the data for a CRC varint of full length, which is nearly always right. A shorter CRC moves the data down.
    const dataAt = start + HEAD_ROOM + lengthBytes;
    writer.position = dataAt;
    writeData();
    this.running = crc32c(buffer.subarray(dataAt, dataAt + length), this.running);
    writer.position = start + FRAME_WORD_BYTES;
    writer.uint(8);
    writer.int(type);
    writer.uint(16);
    writer.uint(this.running);
    if (sizeUint(this.running) < LONGEST_CRC) {
      buffer.copyWithin(writer.position + 1 + lengthBytes, dataAt, dataAt + length);
    }
    writer.uint(26);
    writer.uint(length);
    writer.position += length;
    this.finish(start);
  }

  private appendBare(type: number): void {
    this.reserve(HEAD_ROOM + 7);
    const { writer } = this;
    const start = writer.position;
    writer.position = start + FRAME_WORD_BYTES;
    writer.uint(8);
    writer.int(type);
    writer.uint(16);
    writer.uint(this.running);
    this.finish(start);
  }

  private finish(start: number): void {
    const { writer } = this;
    const recordBytes = writer.position - start - FRAME_WORD_BYTES;
    const padding = paddingFor(recordBytes);
    writeFrameWord(writer.buffer, start, recordBytes);
    for (let count = 0; count < padding; count++) writer.buffer[writer.position++] = 0;
    this.waiting += writer.position - start;
    this.encoded += writer.position - start;
  }

  private reserve(bytes: number): void {
    if (this.writer.position + bytes <= this.slab.length) return;
    if (this.writer.position > this.taken) this.full.push(this.slab.subarray(this.taken, this.writer.position));
    // Do not reuse the slab yet: a write of its bytes may still be pending.
    this.left.push({ slab: this.slab, end: this.encoded });
    const { spare } = this;
    if (bytes <= SLAB_BYTES && spare !== undefined) {
      this.slab = spare;
      this.spare = undefined;
    } else this.slab = Buffer.allocUnsafeSlow(Math.max(SLAB_BYTES, bytes));
    this.writer = new Writer(this.slab);
    this.taken = 0;
  }
}
