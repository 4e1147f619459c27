import { describe, expect, it } from "vitest";
import { FsyncPolicy } from "./fsync-policy.ts";

const after = (...took: readonly (readonly [ms: number, byThread: boolean])[]): FsyncPolicy => {
  const pace = new FsyncPolicy();
  for (const [ms, byThread] of took) pace.took(ms, byThread);
  return pace;
};
const times = (count: number, ms: number, byThread: boolean): (readonly [number, boolean])[] =>
  Array.from({ length: count }, () => [ms, byThread] as const);

describe("the fsync policy", () => {
  it("syncs inline only after the disk has been fast for a while", () => {
    expect(new FsyncPolicy().runsInline).toBe(false);
    expect(after(...times(15, 0.2, true)).runsInline).toBe(false);
    expect(after(...times(16, 0.2, true)).runsInline).toBe(true);
  });

  it("uses the thread pool for a slow disk", () => {
    expect(after(...times(100, 5, true)).runsInline).toBe(false);
  });

  it("switches to the thread pool when the disk stalls, and back when it recovers", () => {
    const pace = after(...times(16, 0.2, true), ...times(50, 0.2, false), [30, false]);
    expect(pace.runsInline).toBe(false);
    for (const [ms, byThread] of times(16, 0.3, true)) pace.took(ms, byThread);
    expect(pace.runsInline).toBe(true);
  });

  it("stops syncing inline when the average latency rises slowly", () => {
    expect(after(...times(16, 0.2, true), ...times(40, 3, false)).runsInline).toBe(false);
  });
});
