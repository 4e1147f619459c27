import { expect, it } from "vitest";
import { knownReason } from "./reasons.ts";

const MISSED = "Failed to trigger failpoint";

/** The output of a robustness run in which these scenarios failed with these messages. */
const regression = (failures: Readonly<Record<string, string>>): string =>
  [
    ...Object.entries(failures).map(([name, text]) => `=== RUN   TestRobustnessRegression/${name}\n${text}`),
    ...Object.keys(failures).map((name) => `    --- FAIL: TestRobustnessRegression/${name} (1s)`),
  ].join("\n");

it.each([
  ["TestEtcdExampleConfig", "FAIL", ""],
  ["TestSnapshotWithNoAuth", "SKIP", ""],
  ["TestReproduce17780", "SKIP", "please run 'make gofail-enable && make build' before running the test"],
  ["TestRobustnessRegression", "FAIL", regression({ Issue20221: MISSED })],
] as const)("explains a known result of %s", (test, verdict, output) => {
  expect(knownReason(test, { verdict, output })).toBeDefined();
});

it.each([
  ["another failure", "TestKVPut", "FAIL", ""],
  ["another skip", "TestReleaseUpgrade", "SKIP", '"etcd-last-release" does not exist'],
  ["a violation", "TestRobustnessRegression", "FAIL", regression({ Issue20221: `${MISSED}\nLinearization illegal` })],
  ["a lost event", "TestRobustnessRegression", "FAIL", `${regression({ Issue20221: MISSED })} Watch validation failed`],
  ["another scenario", "TestRobustnessRegression", "FAIL", regression({ Issue13766: MISSED })],
  ["a second cause", "TestRobustnessRegression", "FAIL", regression({ Issue20221: MISSED, Issue15271: "broke watch" })],
  ["a timeout", "TestRobustnessRegression", "FAIL", `${MISSED}\npanic: test timed out`],
] as const)("does not explain %s", (_, test, verdict, output) => {
  expect(knownReason(test, { verdict, output })).toBeUndefined();
});
