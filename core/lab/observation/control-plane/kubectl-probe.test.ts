import { expect, it, onTestFinished, vi } from "vitest";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { KubectlProbe } from "./kubectl-probe.ts";

it("reports only a result that a second request confirms, and nothing after its end", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const results = [true, true, false, true, true, false, false, false];
  const reported: (boolean | undefined)[] = [];
  const probe: KubectlProbe = new KubectlProbe(
    nodeClock,
    async () => {
      if (results.length === 1) probe.end();
      return { host: "m1", works: results.shift()! };
    },
    (kubectl) => reported.push(kubectl?.works),
  );
  probe.begin();
  await vi.runAllTimersAsync();
  expect(reported).toEqual([undefined, true, undefined, undefined, true, undefined, false]);
});
