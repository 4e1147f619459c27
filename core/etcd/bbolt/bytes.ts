/**
 * Byte order and 64-bit fields of bbolt files. bbolt uses the host's byte order; all supported platforms are
 * little-endian.
 */

/** The largest page or transaction ID that a JavaScript number represents exactly; bbolt never gets near it. */
export const MAX_EXACT_ID = Number.MAX_SAFE_INTEGER;

/** The u64 in words[at], words[at+1]. Values above 2^53-1 become Infinity, so that every bounds check rejects them. */
export function getUint64(words: Uint32Array, at: number): number {
  const high = words[at + 1] as number;
  return high > 0x1fffff ? Infinity : high * 0x1_0000_0000 + (words[at] as number);
}

export function setUint64(words: Uint32Array, at: number, value: number): void {
  words[at] = value >>> 0;
  words[at + 1] = Math.floor(value / 0x1_0000_0000);
}

/** 32-bit words over the same memory. @param bytes starts at a multiple of four */
export function wordsOf(bytes: Buffer): Uint32Array {
  return new Uint32Array(bytes.buffer, bytes.byteOffset, bytes.length >>> 2);
}

/** An uninitialized, unpooled buffer, aligned for `wordsOf`. */
export function alignedBuffer(length: number): Buffer {
  return Buffer.allocUnsafeSlow((length + 3) & ~3).subarray(0, length);
}

/** Aligned memory for one use at a time, which saves an allocation for each page of a scan. */
export class ScratchBuffer {
  private buffer = alignedBuffer(0);

  /** Uninitialized, and valid until the next call. */
  take(length: number): Buffer {
    if (length > this.buffer.length) this.buffer = alignedBuffer(length);
    return this.buffer.subarray(0, length);
  }
}

/** Compares two byte ranges: negative, zero or positive. Keys are short, so a loop is faster than a native call. */
export function compareRanges(
  a: Uint8Array,
  aStart: number,
  aEnd: number,
  b: Uint8Array,
  bStart: number,
  bEnd: number,
): number {
  const aLength = aEnd - aStart;
  const bLength = bEnd - bStart;
  const shared = aLength < bLength ? aLength : bLength;
  for (let i = 0; i < shared; i++) {
    const difference = (a[aStart + i] as number) - (b[bStart + i] as number);
    if (difference !== 0) return difference;
  }
  return aLength - bLength;
}

export function compareKeys(a: Uint8Array, b: Uint8Array): number {
  return compareRanges(a, 0, a.length, b, 0, b.length);
}
