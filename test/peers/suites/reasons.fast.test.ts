import { expect, it } from "vitest";
import { knownReason } from "./reasons.ts";

it.each([
  ["TestEtcdExampleConfig", "FAIL", ""],
  ["TestSnapshotWithNoAuth", "SKIP", ""],
  ["TestReproduce17780", "SKIP", "please run 'make gofail-enable && make build' before running the test"],
] as const)("explains a known result of %s", (test, verdict, output) => {
  expect(knownReason(test, { verdict, output })).toBeDefined();
});

it.each([
  ["another failure", "TestKVPut", "FAIL", ""],
  ["another skip", "TestReleaseUpgrade", "SKIP", '"etcd-last-release" does not exist'],
  ["a violation", "TestRobustnessRegression", "FAIL", "Linearization illegal"],
  ["a missed failpoint", "TestRobustnessRegression", "FAIL", "Failed to trigger failpoint"],
] as const)("does not explain %s", (_, test, verdict, output) => {
  expect(knownReason(test, { verdict, output })).toBeUndefined();
});
