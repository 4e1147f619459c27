/**
 * Converts wire key ranges to latin1 strings, which sort in byte order. An empty range end means a single key, "\0"
 * means all keys from the key on, and any other end is exclusive.
 */

export interface KeyRange {
  readonly low: string;
  /** exclusive; undefined: unbounded */
  readonly high: string | undefined;
  readonly single: boolean;
}

/** A key as a latin1 string: one character per byte. */
export function keyString(key: Buffer): string {
  return key.toString("latin1");
}

export function keyBytes(key: string): Buffer {
  return Buffer.from(key, "latin1");
}

/** Whether a range end means "all keys from the key on". */
export function isOpenEnd(rangeEnd: Buffer): boolean {
  return rangeEnd.length === 1 && rangeEnd[0] === 0;
}

export function keyRange(key: Buffer, rangeEnd: Buffer): KeyRange {
  const low = keyString(key);
  if (rangeEnd.length === 0) return { low, high: undefined, single: true };
  return { low, high: isOpenEnd(rangeEnd) ? undefined : keyString(rangeEnd), single: false };
}
