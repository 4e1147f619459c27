import type { KeyRange } from "../key-range.ts";

/** Whether a key is in a range: the reference definition for test models. */
export function isWithin(range: KeyRange, key: string): boolean {
  if (range.single) return key === range.low;
  return key >= range.low && (range.high === undefined || key < range.high);
}
