import { expect, test, vi } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { PatientClock } from "./patient-clock.ts";

test.each([
  ["has CPU time to spare", 1, 0.5, 10_000],
  ["is fully busy", 1, 0.02, 40_000],
  ["reports no cores", 0, 0, 10_000],
])("on a computer that %s (%i cores, %f idle), a deadline of 10 s takes %i ms", (_, cores, idleShare, tookMs) => {
  const clock = new ManualClock();
  const patient = new PatientClock(clock, () => ({ idleMs: clock.now() * idleShare, totalMs: clock.now() * cores }));
  const [fire, canceled] = [vi.fn(), vi.fn()];
  patient.after(10_000, fire);
  const timer = patient.after(10_000, canceled);
  clock.advanceSync(tookMs - 1);
  expect(fire).not.toHaveBeenCalled();
  timer.cancel();
  clock.advanceSync(1);
  expect(fire).toHaveBeenCalledOnce();
  expect(canceled).not.toHaveBeenCalled();
});
