import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";

/** Replaces long-lived objects, as a lab does, and prints the heap's peak as a multiple of the live data. */
const CHURN = `
import { mock } from "node:test";
import { limitHeapGrowth } from ${JSON.stringify(new URL("heap-growth.ts", import.meta.url).href)};
mock.timers.enable({ apis: ["setTimeout"] });
limitHeapGrowth();
mock.timers.runAll();
const make = () => new Array(1000).fill(0);
const kept = Array.from({ length: 10_000 }, make);
gc();
const live = process.memoryUsage().heapUsed;
let peak = 0;
for (let count = 0; count < 60_000; count++) {
  kept[count % kept.length] = make();
  if (count % 200 === 0) peak = Math.max(peak, process.memoryUsage().heapUsed);
}
console.log(peak / live);
`;

it("keeps the heap under one and a half times its live data", () => {
  // Without helper threads, the peak does not depend on how fast they mark.
  const flags = ["--expose-gc", "--single-threaded-gc", "--no-incremental-marking", "--max-semi-space-size=1"];
  const peak = Number(execFileSync(process.execPath, [...flags, "--input-type=module", "-e", CHURN]));
  expect(peak).toBeGreaterThan(1);
  expect(peak).toBeLessThan(1.5);
});
