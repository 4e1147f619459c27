/** Tests that a rule which must hold throughout stays failed after a breach, but not after an error. */
import { expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { Args } from "../checks/args.ts";
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import { breach, good, type Verdict } from "../checks/verdict.ts";
import { CheckMonitor } from "./check-monitor.ts";

it.each([
  ["a breach", () => Promise.resolve(breach("broken")), false],
  ["an error", () => Promise.reject(new Error("no member responds")), true],
])("the result of a check after %s", async (_what, first: () => Promise<Verdict>, passes) => {
  const answers = [first, () => Promise.resolve(good("fine"))];
  const kind = { name: "a", takes: {}, evaluate: () => answers.shift()!() };
  const monitor = new CheckMonitor({
    checks: [{ id: "a", name: "a", kind, args: new Args({}), once: false, failed: "the author's reason" }],
    inspector: {} as ClusterInspector,
    clock: nodeClock,
    onOutcome: () => undefined,
  });
  expect(await monitor.checkAll()).toMatchObject([{ passed: false }]);
  expect(await monitor.checkAll()).toMatchObject([{ passed: passes }]);
});
