/** Tests that a rule which must hold throughout stays failed after a breach, but not after an error. */
import { expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import { observation } from "../checks/evaluate.ts";
import { breach, good, type Verdict } from "../checks/verdict.ts";
import { CheckMonitor } from "./check-monitor.ts";

it.each([
  ["a breach", () => Promise.resolve(breach("broken")), false],
  ["an error", () => Promise.reject(new Error("no member responds")), true],
])("the result of a check after %s", async (_what, first: () => Promise<Verdict>, passes) => {
  const answers = [first, () => Promise.resolve(good("fine"))];
  const monitor = new CheckMonitor({
    checks: [{ ...observation("a", () => answers.shift()!()), failed: "the author's reason" }],
    inspector: {} as ClusterInspector,
    clock: nodeClock,
    onOutcome: () => undefined,
  });
  expect(await monitor.checkAll()).toMatchObject([{ passed: false }]);
  expect(await monitor.checkAll()).toMatchObject([{ passed: passes }]);
});
