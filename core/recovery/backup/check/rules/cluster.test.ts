import { utimesSync } from "node:fs";
import { afterAll, describe, expect, it } from "vitest";
import { AlarmMember, AlarmType } from "../../../../base/proto/gen/etcdserverpb.ts";
import { DAY_MS, HOUR_MS } from "../../../findings/thresholds.ts";
import type { SnapshotOptions, Write } from "../../testing/backups.ts";
import { NOW, stored, TestChecks } from "../testing/checks.ts";

const checks = new TestChecks();
afterAll(() => checks.close());
const withBuckets = (buckets: NonNullable<SnapshotOptions["buckets"]>) => checks.checkCluster([], { buckets });

it("passes a cluster of one member without alarms or authentication", async () => {
  const { rules } = await checks.checkCluster();
  expect([rules["alarms"]?.status, rules["members"]?.status]).toEqual(["passed", "passed"]);
  expect(rules["authentication"]).toBeUndefined();
});

it.each(["NOSPACE", "CORRUPT"] as const)("puts a %s alarm into the verdict", async (name) => {
  const key = AlarmMember.encode(AlarmMember.create({ memberID: 0xa1n, alarm: AlarmType[name] })).toString("latin1");
  const { restores, verdict, rules } = await withBuckets({ alarm: { [key]: "" } });
  expect(restores).toBe(true);
  expect(verdict).toContain(`(${name} alarm)`);
  expect(rules["alarms"]).toMatchObject({ status: "error", evidence: [`${name} on member a1 (m1)`] });
});

it.each([
  [3, 1, "3.6.0", "passed"],
  [2, 0, "3.6.0", "warning"],
  [9, 0, "3.6.0", "warning"],
  [4, 0, "3.5.0", "info"],
])("members: %i voters and %i learners on etcd %s give %s", async (voters, learners, clusterVersion, status) => {
  const entries = Array.from(
    { length: voters + learners },
    (_, id) => [`a${id}`, JSON.stringify({ name: `m${id}`, isLearner: id >= voters })] as const,
  );
  const { rules } = await withBuckets({ members: Object.fromEntries(entries), cluster: { clusterVersion } });
  expect(rules["members"]?.status).toBe(status);
});

it("counts the members that old etcd 3.5 left as learners, if their mirror pods show that they joined", async () => {
  const joined = await checks.check(checks.fixture("kubeadm-etcd35"));
  expect(joined.rules["members"]?.message).toMatch(/^3 voting members;/);
  const members = { a1: '{"name":"m1"}', a2: '{"isLearner":true}' };
  const { rules } = await withBuckets({ members, cluster: { clusterVersion: "3.5.0" } });
  expect(rules["members"]).toMatchObject({ status: "info", message: expect.stringContaining("promotion") });
});

it("asks to keep the root password if authentication is enabled", async () => {
  expect((await withBuckets({ auth: { authEnabled: "\x01" } })).verdict).toContain("root user");
});

it.each([
  [{ members: { a1: "{" } }, true],
  [{ members: { x1: "{}" } }, false],
  [{ lease: { "12345678": "\x0f" } }, false],
  [{ cluster: { clusterVersion: "s.6.0" } }, false],
])("with the corrupt buckets %j, restores is %s", async (buckets, restores) => {
  const report = await withBuckets(buckets);
  expect([report.restores, report.rules["pages"]?.status]).toEqual([restores, "error"]);
});

describe("age", () => {
  const lease = (name: string, agoMs: number): Write =>
    stored(
      `leases/kube-system/${name}`,
      "Lease",
      { spec: { renewTime: new Date(NOW - agoMs).toISOString() } },
      "coordination.k8s.io/v1",
    );

  it("uses the newest timestamp in the data, however new the file is", async () => {
    const path = await checks.cluster([
      lease("a", 40 * HOUR_MS),
      lease("b", 50 * HOUR_MS),
      lease("future", -9 * DAY_MS),
    ]);
    utimesSync(path, NOW / 1000, NOW / 1000);
    const { verdict, rules } = await checks.check(path, { maxAgeMs: 36 * HOUR_MS });
    expect(rules["age"]).toMatchObject({ status: "error", threshold: "36h (--max-age)" });
    expect(rules["age"]?.evidence).toEqual(["spec.renewTime of leases.coordination.k8s.io kube-system/a"]);
    expect(verdict).toContain("but it is 40h old");
    expect((await checks.check(path, { maxAgeMs: 2 * DAY_MS })).rules["age"]?.status).toBe("passed");
    expect((await checks.check(path)).rules["age"]?.status).toBe("info");
  });

  it("falls back to the modification time, and says so", async () => {
    const path = await checks.snapshot([["a", "1"]]);
    utimesSync(path, NOW / 1000, (NOW - 3 * HOUR_MS) / 1000);
    expect((await checks.check(path)).rules["age"]).toMatchObject({
      status: "passed",
      message: "The backup is 3h old (2030-01-09T21:00:00Z), by the file's modification time.",
    });
  });
});
