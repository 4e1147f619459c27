/** Varied names for generated inputs. */
import type { Random } from "../../../core/base/platform/random.ts";

const WORDS =
  "api audit billing cache cart checkout db edge feed gateway index ledger mail media notifications orders queue recommendations search ui worker".split(
    " ",
  );

export const pick = <T>(random: Random, all: readonly T[]): T => all[random.below(all.length)]!;

export const nameOf = (random: Random): string =>
  Array.from({ length: 1 + random.below(3) }, () => pick(random, WORDS)).join("-");

/** A number from 1 to `max`, in which each order of magnitude is equally likely. */
export const skewed = (random: Random, max: number): number => Math.round(max ** random.float());
