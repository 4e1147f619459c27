/** Tests the `host-loss` check with a model of the hosts. */
import { expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import type { LabControl } from "../checks/grader.ts";
import { readDrill } from "../format/read-drill.ts";
import { check, files } from "../testing/samples.ts";
import { FinalCheck } from "./final-check.ts";

const CHECKS = `- {id: good, name: Good, healthy: {hosts: [m1]}}
- {id: final, name: Survives, host-loss: {host: m1, from: m2, run: probe, checks: [good]}}
`;

interface Model {
  /** How often the command fails while m1 is off. */
  readonly failures: number;
  readonly staysDown?: true;
  /** The learner powers m1 on during the check. */
  readonly isHealed?: true;
}

async function perform(model: Model): Promise<{ result: string; isOff: boolean }> {
  const drill = readDrill(files({ "checks.yaml": CHECKS }), 1).drill!;
  let [isOff, tries, now] = [false, 0, 0];
  const inspector: Partial<ClusterInspector> = {
    hosts: ["m1", "m2", "m3"],
    serves: () => Promise.resolve(!isOff && model.staysDown !== true),
    run: (host) =>
      Promise.resolve(
        isOff && tries++ < model.failures
          ? { status: 1, out: "", err: `no route from ${host} to m1\n` }
          : { status: 0, out: "", err: "" },
      ),
  };
  const final = new FinalCheck(drill.finalChecks[0]!, {
    drill,
    inspector: inspector as ClusterInspector,
    // Every pause ends at once, and advances the time.
    clock: {
      ...nodeClock,
      monotonic: () => now,
      after: (ms, then) => {
        now += ms;
        return nodeClock.after(0, then);
      },
    },
    underWay: () => Promise.resolve([]),
    isClosed: () => false,
    onChange: () => undefined,
    lab: {
      powerOff: () => {
        isOff = true;
        return Promise.resolve(() => {
          isOff = false;
          return model.isHealed !== true;
        });
      },
    } as Partial<LabControl> as LabControl,
  });
  const { passed, reason } = await final.run([check("good", true)], false, 7);
  return { result: `${passed ? "passed" : "failed"}: ${reason}`, isOff };
}

it.each<[string, Model, string]>([
  ["passes after a failover", { failures: 5 }, "passed: the cluster worked while m1 was powered off, and m1 came back"],
  [
    "fails if the command needs the host",
    { failures: Infinity },
    'failed: while m1 was powered off, "The test on m2" fails: no route from m2 to m1',
  ],
  [
    "fails if the host does not recover",
    { failures: 0, staysDown: true },
    'failed: after m1 was powered on again, "Good" fails',
  ],
  [
    "is not checked if the learner powers the host on",
    { failures: 0, isHealed: true },
    "failed: not checked, because m1 was powered on during the check",
  ],
])("host-loss %s, and leaves the host on", async (_, model, result) => {
  expect(await perform(model)).toEqual({ result: expect.stringContaining(result), isOff: false });
});
