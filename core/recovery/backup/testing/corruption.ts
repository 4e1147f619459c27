/** Random damage to one value, for comparing decoders. */
import type { Random } from "../../../base/platform/random.ts";

/** A copy that is cut off, is doubled, or has one changed byte. Most changes keep the lengths, and so reach any depth. */
export function corrupted(value: Buffer, random: Random): Buffer {
  const at = random.below(value.length);
  const way = random.below(10);
  if (way === 0) return value.subarray(0, at);
  if (way === 1) return Buffer.concat([value, value]);
  const copy = Buffer.from(value);
  copy[at] = way === 2 ? 0 : way < 6 ? random.below(256) : value[at]! ^ (1 << random.below(8));
  return copy;
}
