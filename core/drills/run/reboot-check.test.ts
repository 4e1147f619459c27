/** Tests the `reboot` check and its validation, with a stub for the hosts. */
import { expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { ClusterInspector } from "../checks/cluster-inspector.ts";
import type { LabControl } from "../checks/grader.ts";
import { readDrill } from "../format/read-drill.ts";
import { check, files, problemsOf } from "../testing/samples.ts";
import { FinalCheck } from "./final-check.ts";

const HEALTHY = "- {id: good, name: Healthy, healthy: {hosts: all}}\n";
const REBOOT = "- {id: reboot, name: Survives, reboot: {hosts: [m1], checks: [good], within: 0s}}\n";

/** @param failures how many reads fail after the reboot */
function setUp(failures: number, within = "0s", isClosed = false): { reboot: FinalCheck; rebooted: string[] } {
  const drill = readDrill(files({ "checks.yaml": HEALTHY + REBOOT.replace("0s", within) }), 1).drill!;
  const rebooted: string[] = [];
  const inspector: Partial<ClusterInspector> = {
    hosts: ["m1"],
    serves: () => Promise.resolve(rebooted.length === 0 || failures-- <= 0),
  };
  const reboot = new FinalCheck(drill.finalChecks[0]!, {
    drill,
    inspector: inspector as ClusterInspector,
    clock: nodeClock,
    lab: {
      reboot: (hosts) => {
        rebooted.push(...hosts);
        return Promise.resolve(["etcd.service on m1"]);
      },
      members: () => [],
    } as Partial<LabControl> as LabControl,
    underWay: () => Promise.resolve([]),
    isClosed: () => isClosed,
    onChange: () => undefined,
  });
  return { reboot, rebooted };
}

it("has no result before the reboot, and then waits for the services", async () => {
  const { reboot, rebooted } = setUp(1, "1h");
  expect(reboot.visible).toMatchObject({ passed: false, deferred: true });
  expect(await reboot.run([check("good", true), check("other", false)], false, 7)).toMatchObject({ passed: true });
  expect(rebooted).toEqual(["m1"]);
  expect(reboot.visible.deferred).toBeUndefined();
});

it("names the check that no longer passes, and the unit that is not enabled", async () => {
  const { passed, reason } = await setUp(Infinity).reboot.run([check("good", true)], false, 7);
  expect(passed).toBe(false);
  expect(reason).toMatch(/^after a reboot of m1, "Healthy" fails: .*not enabled: etcd.service on m1$/);
});

it.each([
  [false, false, 'not checked, because "good" does not pass'],
  [true, true, "not checked, because the attempt was given up"],
])("reboots nothing if solved is %s and given up is %s", async (solved, gaveUp, reason) => {
  const { reboot, rebooted } = setUp(0);
  expect(await reboot.run([check("good", solved)], gaveUp, 7)).toMatchObject({ passed: false, reason });
  expect(rebooted).toEqual([]);
});

it("stops waiting when the drill is closed", async () => {
  expect((await setUp(Infinity, "1h", true).reboot.run([check("good", true)], false, 7)).reason).toMatch(
    /^not checked/,
  );
});

it.each([
  [REBOOT + HEALTHY, "must be the last check"],
  [HEALTHY + REBOOT.replace("[good]", "[god]"), "no earlier check with the id god"],
  [HEALTHY.replace("healthy:", "uninterrupted:") + REBOOT, "cannot be repeated"],
  [HEALTHY.replace("healthy:", "once: true, healthy:") + REBOOT, "cannot be repeated"],
])("refuses %j", (checks, problem) => {
  expect(problemsOf({ "checks.yaml": checks }).join()).toContain(problem);
});
