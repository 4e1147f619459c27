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

it("withdraws its result at a restart, even while the next request hangs", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const report = vi.fn<(kubectl: unknown) => void>();
  let hangs = false;
  const works = { host: "m1", works: true };
  const probe = new KubectlProbe(nodeClock, () => new Promise((resolve) => hangs || resolve(works)), report);
  probe.begin();
  await vi.advanceTimersByTimeAsync(1000);
  expect(report).toHaveBeenLastCalledWith(works);
  hangs = true;
  probe.restart();
  await vi.runAllTimersAsync();
  expect(report).toHaveBeenLastCalledWith(null);
});
