import { expect, it, vi } from "vitest";
import { memoize } from "./memoize.ts";

it("computes once for the same texts, and again for any others", () => {
  const compute = vi.fn((...texts: string[]) => texts);
  const remembered = memoize(4, compute);
  expect(remembered("a", "bc")).toBe(remembered("a", "bc"));
  expect(remembered("ab", "c")).toEqual(["ab", "c"]);
  expect(compute).toHaveBeenCalledTimes(2);
});

it("forgets the least recently used result, and keeps none for a long text", () => {
  const compute = vi.fn((text: string) => text.length);
  const remembered = memoize(2, compute);
  const long = "x".repeat(100_000);
  for (const text of ["a", "b", "a", "c", long, long, "a", "b"]) remembered(text);
  expect(compute.mock.calls.flat()).toEqual(["a", "b", "c", long, long, "b"]);
});
