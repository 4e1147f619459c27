import { afterAll, describe, expect, it } from "vitest";
import { GIB, HOUR_MS, MIB } from "../../../findings/thresholds.ts";
import type { Write } from "../../testing/backups.ts";
import type { CheckContext } from "../context.ts";
import { prepareContext } from "../prepare.ts";
import { NOW, stored, TestChecks } from "../testing/checks.ts";
import { fragmentation, history, quota } from "./space.ts";

const checks = new TestChecks();
afterAll(() => checks.close());

const mirrorPod = (...flags: string[]): Write =>
  stored("pods/kube-system/etcd-cp1", "Pod", {
    metadata: { annotations: { "kubernetes.io/config.mirror": "1" } },
    spec: { containers: [{ name: "etcd", command: ["etcd", ...flags] }] },
  });

/** A small backup that reports other sizes, because the thresholds are hundreds of megabytes. */
async function sized(sizes: object, writes: readonly Write[] = [], configPaths: string[] = []): Promise<CheckContext> {
  const context = await prepareContext(await checks.open(checks.cluster(writes)), { now: NOW, configPaths });
  Object.assign(context.backup.database, sizes);
  Object.assign(context.inventory, sizes);
  return context;
}

describe("quota", () => {
  it.each([
    [1.5, [], "passed", "75% of the quota of 2 GiB (etcd's default, assumed)"],
    [3, [], "warning", "150% of the quota of 2 GiB (etcd's default, assumed)"],
    [1.7, [mirrorPod()], "warning", "(etcd's default: not set in the mirror pod kube-system/etcd-cp1)"],
    [1.95, [mirrorPod()], "error", "97% of the quota"],
    [3, [mirrorPod(`--quota-backend-bytes=${8 * GIB}`)], "passed", "8 GiB (from the mirror pod kube-system/etcd-cp1)"],
    [3, [mirrorPod("--config-file=/etc/etcd.yaml")], "warning", "assumed"],
    [3, [mirrorPod("--quota-backend-bytes=-1")], "passed", "disabled"],
  ])("%d GiB, case %#", async (gib, writes, status, text) => {
    const result = quota(await sized({ bytes: gib * GIB }, writes));
    expect(result.status).toBe(status);
    expect(result.message).toContain(text);
  });

  it("prefers --config to the mirror pod", async () => {
    const path = checks.file(`ETCD_QUOTA_BACKEND_BYTES=${4 * GIB}\n`);
    expect(quota(await sized({}, [mirrorPod("--quota-backend-bytes=1")], [path])).message).toContain(
      `4 GiB (from ${path})`,
    );
  });
});

it.each([
  [200, 100, "warning"],
  [200, 120, "passed"],
  [90, 1, "passed"],
])("fragmentation: %i MiB with %i MiB in use gives %s", async (size, inUse, status) => {
  expect(fragmentation(await sized({ bytes: size * MIB, inUseBytes: inUse * MIB })).status).toBe(status);
});

it.each([
  [300, 100, 5, "warning"],
  [300, 100, 0.1, "passed"],
  [300, 400, 5, "passed"],
  [90, 1, 5, "passed"],
])("history: %i MiB beside %i MiB of live data, over %d hours, gives %s", async (past, live, hours, status) => {
  const writes = Array.from({ length: 120 }, (_, index) => {
    const creationTimestamp = new Date(NOW - (index < 60 ? hours * HOUR_MS : 0)).toISOString();
    return stored("configmaps/default/a", "ConfigMap", { metadata: { creationTimestamp } });
  });
  expect(history(await sized({ historyBytes: past * MIB, liveBytes: live * MIB }, writes)).status).toBe(status);
});

it("warns of a value near the request limit, unless the limit was raised", async () => {
  const large: Write = ["/app/large", Buffer.alloc(1.4 * MIB)];
  expect((await checks.checkCluster([large])).rules["value-size"]).toMatchObject({
    status: "warning",
    evidence: ["1.5 MB /app/large"],
  });
  const raised = await checks.checkCluster([large, mirrorPod(`--max-request-bytes=${4 * MIB}`)]);
  expect(raised.rules["value-size"]?.status).toBe("passed");
  expect((await checks.checkCluster([large, ["/app/large", null]])).rules["value-size"]?.status).toBe("passed");
});

it("counts objects against the limits of a namespace and of the cluster", async () => {
  const pods = Array.from({ length: 3001 }, (_, index) => stored(`pods/shop/p${index}`, "Pod"));
  const nodes = Array.from({ length: 5001 }, (_, index) => stored(`minions/n${index}`, "Node"));
  expect((await checks.checkCluster([...pods, ...nodes])).rules["object-counts"]).toMatchObject({
    status: "warning",
    evidence: ["3,001 pods in the namespace shop; the limit is 3,000", "5,001 nodes; the limit is 5,000"],
  });
  expect((await checks.checkCluster([...pods, [pods[0]![0], null]])).rules["object-counts"]?.status).toBe("passed");
});
