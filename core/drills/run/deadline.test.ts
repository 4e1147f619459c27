/** Tests how a deadline grows with the computer's load. */
import { expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { Deadline } from "./deadline.ts";

it.each([
  { share: 1, limitMs: 1000, endsAtMs: 1000 },
  { share: 0.25, limitMs: 1000, endsAtMs: 4000 },
  { share: 0, limitMs: 1000, endsAtMs: 40_000 },
  { share: 0.1, limitMs: 120_000, endsAtMs: 165_000 },
])("of $limitMs ms passes after $endsAtMs ms with $share of a core", ({ share, limitMs, endsAtMs }) => {
  const clock = new ManualClock();
  const deadline = new Deadline(clock, limitMs, () => ({ wantedMs: 40, ranMs: 40 * share }));
  clock.advanceSync(endsAtMs - 1);
  expect(deadline.hasPassed()).toBe(false);
  clock.advanceSync(1);
  expect(deadline.hasPassed()).toBe(true);
});
