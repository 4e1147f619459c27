/** Makes the cases that only `.ci/nightly` runs visible in every other run. */
import { it } from "vitest";

/** Registers a skipped test in place of cases that this run leaves out. test/runner/skips.ts checks the stage's name. */
export function leaveToNightly(stage: string, cases: string): void {
  it.skip(`${cases} [nightly: ${stage}]`, () => undefined);
}
