/** Tests how a deadline grows with the computer's load. */
import { expect, it, vi } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { CHECK, type CpuSample, Deadline, HANG } from "./deadline.ts";

it.each([
  { share: 1, limitMs: 1000, endsAtMs: 1000 },
  { share: 0.25, limitMs: 1000, endsAtMs: 4000 },
  { share: 0, limitMs: 1000, endsAtMs: 40_000 },
  { share: 0.1, limitMs: 120_000, endsAtMs: 165_000 },
])("a check's limit of $limitMs ms passes after $endsAtMs ms with $share of a core", ({ share, limitMs, endsAtMs }) => {
  const clock = new ManualClock();
  const deadline = new Deadline(clock, limitMs, CHECK, () => ({ wantedMs: 40, ranMs: 40 * share }));
  clock.advanceSync(endsAtMs - 1);
  expect(deadline.hasPassed()).toBe(false);
  clock.advanceSync(1);
  expect(deadline.hasPassed()).toBe(true);
});

it.each([
  { load: "a free core", shareAt: (): number => 1, endsAtMs: 10_000 },
  { load: "two thirds of a core", shareAt: (): number => 2 / 3, endsAtMs: 40_000 },
  { load: "no CPU time", shareAt: (): number => 0, endsAtMs: 40_000 },
  {
    load: "half of a core in its first 5 s",
    shareAt: (ms: number): number => (ms <= 5000 ? 0.5 : 1),
    endsAtMs: 20_000,
  },
])("a limit of 10 s reports a hang after $endsAtMs ms with $load, unless it is canceled", ({ shareAt, endsAtMs }) => {
  const clock = new ManualClock();
  const startedAt = clock.monotonic();
  const sample = (): CpuSample => ({ wantedMs: 30, ranMs: 30 * shareAt(clock.monotonic() - startedAt) });
  const [fire, canceled] = [vi.fn(), vi.fn()];
  new Deadline(clock, 10_000, HANG, sample).whenPassed(fire);
  const timer = new Deadline(clock, 10_000, HANG, sample).whenPassed(canceled);
  clock.advanceSync(endsAtMs - 1);
  expect(fire).not.toHaveBeenCalled();
  timer.cancel();
  clock.advanceSync(1);
  expect(fire).toHaveBeenCalledOnce();
  expect(canceled).not.toHaveBeenCalled();
});

it.each([
  { name: "a check", growth: CHECK, samples: 0 },
  { name: "a hang", growth: HANG, samples: 9 },
])("the limit of $name spins $samples times before it is over, however often it is polled", ({ growth, samples }) => {
  const clock = new ManualClock();
  const sample = vi.fn(() => ({ wantedMs: 30, ranMs: 30 }));
  const deadline = new Deadline(clock, 10_000, growth, sample);
  for (let poll = 0; poll < 500; poll++, clock.advanceSync(20)) expect(deadline.hasPassed()).toBe(false);
  expect(sample).toHaveBeenCalledTimes(samples);
});
