import type { KeyRange } from "../key-range.ts";

/** What a range means, for models to go by. */
export function isWithin(range: KeyRange, key: string): boolean {
  if (range.single) return key === range.low;
  return key >= range.low && (range.high === undefined || key < range.high);
}
