import { describe, expect, it } from "vitest";
import { FsyncPolicy } from "./fsync-policy.ts";

const after = (...took: readonly (readonly [ms: number, byThread: boolean])[]): FsyncPolicy => {
  const pace = new FsyncPolicy();
  for (const [ms, byThread] of took) pace.took(ms, byThread);
  return pace;
};
const times = (count: number, ms: number, byThread: boolean): (readonly [number, boolean])[] =>
  Array.from({ length: count }, () => [ms, byThread] as const);

describe("the pace of syncs", () => {
  it("trusts no disk before it has seen it quick for a while", () => {
    expect(new FsyncPolicy().runsInline).toBe(false);
    expect(after(...times(15, 0.2, true)).runsInline).toBe(false);
    expect(after(...times(16, 0.2, true)).runsInline).toBe(true);
  });

  it("leaves a slow disk to threads", () => {
    expect(after(...times(100, 5, true)).runsInline).toBe(false);
  });

  it("goes back to threads at once when the disk stalls, and returns when it has recovered", () => {
    const pace = after(...times(16, 0.2, true), ...times(50, 0.2, false), [30, false]);
    expect(pace.runsInline).toBe(false);
    for (const [ms, byThread] of times(16, 0.3, true)) pace.took(ms, byThread);
    expect(pace.runsInline).toBe(true);
  });

  it("gives up waiting when the average creeps up", () => {
    expect(after(...times(16, 0.2, true), ...times(40, 3, false)).runsInline).toBe(false);
  });
});
