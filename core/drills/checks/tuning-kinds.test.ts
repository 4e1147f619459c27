/** Tests the check kinds that grade a change of the members' timeouts. */
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import type { ClusterInspector } from "./cluster-inspector.ts";
import { referencesTo } from "./fields.ts";
import { kind as faultsKept } from "./kinds/faults-kept.ts";
import { kind as oneAtATime } from "./kinds/one-at-a-time.ts";
import { kind as timeouts } from "./kinds/timeouts.ts";

const inspectorOf = (seen: Partial<ClusterInspector>): ClusterInspector =>
  ({ hosts: ["m1", "m2", "m3"], ...seen }) as ClusterInspector;

describe("timeouts", () => {
  const args = v.parse(timeouts.args(referencesTo({ hosts: [] })), {
    hosts: "all",
    "round-trip": "300ms",
    stall: "2500ms",
    "election-at-most": "10s",
  });
  const set = (heartbeat: number, election: number): Map<string, string> =>
    new Map(Object.entries({ "heartbeat-interval": String(heartbeat), "election-timeout": String(election) }));
  const tuned = set(300, 6000);
  const evaluate = (settings: ClusterInspector["settings"], nextSettings = (host: string) => settings(host)!) =>
    timeouts.evaluate(args, inspectorOf({ settings, nextSettings }));

  it.each([
    [150, 2801],
    [450, 10_000],
  ])("accepts %i ms and %i ms", async (heartbeat, election) => {
    expect(await evaluate(() => set(heartbeat, election))).toMatchObject({ passed: true });
  });

  it.each([
    [300, 2800, "does not exceed the longest round trip, which takes 2800 ms"],
    [300, 50_000, "goes unnoticed for up to 100 s; the timeout may be at most 10s"],
    [149, 6000, "is not 0.5 to 1.5 times the usual round trip"],
    [451, 6000, "is not 0.5 to 1.5 times the usual round trip"],
  ])("refuses %i ms and %i ms", async (heartbeat, election, reason) => {
    expect(await evaluate(() => set(heartbeat, election))).toEqual({
      passed: false,
      reason: expect.stringContaining(reason),
    });
  });

  it("refuses a member that is stopped, that has the defaults, or that would lose its settings", async () => {
    const defaults = "a heartbeat interval of 100 ms and an election timeout of 1000 ms";
    const verdicts = await Promise.all([
      evaluate((host) => (host === "m2" ? undefined : tuned)),
      evaluate((host) => (host === "m3" ? new Map() : tuned)),
      evaluate(
        () => tuned,
        (host) => (host === "m2" ? new Map() : tuned),
      ),
    ]);
    expect(verdicts).toEqual([
      { passed: false, reason: "etcd is not running on m2" },
      { passed: false, reason: expect.stringContaining(`but m3 with ${defaults}`) },
      { passed: false, reason: expect.stringContaining(`its next start would have ${defaults}`) },
    ]);
  });
});

it("one-at-a-time counts only the listed hosts, and stays failed", async () => {
  const evaluate = (...down: string[][]) =>
    oneAtATime.evaluate({ hosts: ["m1", "m2"] }, inspectorOf({ downTogether: () => down }));
  expect(await evaluate(["m1", "m3"], ["m2", "m3"])).toMatchObject({ passed: true });
  expect(await evaluate(["m1", "m2", "m3"])).toEqual({
    passed: false,
    isBreach: true,
    reason: "etcd on m1 and m2 was stopped, or had not yet rejoined, at the same time",
  });
});

it.each([true, false])("faults-kept, if a fault was changed: %s", async (wasChanged) => {
  const { passed } = await faultsKept.evaluate({}, inspectorOf({ wasFaultChanged: () => wasChanged }));
  expect(passed).toBe(!wasChanged);
});
