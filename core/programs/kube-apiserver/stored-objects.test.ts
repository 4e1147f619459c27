/** Tests the server with the real type table, which its other tests do not use. */
import { beforeEach, expect, it } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { Cluster } from "../../kubernetes/controllers/cluster.ts";
import { InProcessApiAccess } from "../../kubernetes/controllers/in-process-access.ts";
import type { Api } from "../../kubernetes/server/api.ts";
import { EVERYTHING } from "../../kubernetes/server/http/list-options.ts";
import { memoryApi, TESTER } from "../../kubernetes/server/testing/memory-api.ts";
import { kinds } from "./kinds.ts";

let api: Api;
let hasRules: boolean;
let hasDefaults: boolean;

beforeEach(async () => {
  hasRules = hasDefaults = true;
  api = memoryApi(nodeClock, {
    ...kinds,
    applyDefaults: (object, schema) => void (hasDefaults && kinds.applyDefaults(object, schema)),
    validate: (object, schema, release) => (hasRules ? kinds.validate(object, schema, release) : []),
  });
  await api.named("", "namespaces")!.writes.create("", { metadata: { name: "default" } }, TESTER);
});

const patched = async (plural: string, namespace: string, name: string, patch: object): Promise<unknown> =>
  (await api.named("", plural)!.writes.patch(namespace, name, "", "application/merge-patch+json", patch, false, TESTER))
    .object;

it("an object stored before a validation rule existed can be updated, but cannot gain new errors", async () => {
  const taint = { key: "a", effect: "noschedule" };
  hasRules = false;
  await api.named("", "nodes")!.writes.create("", { metadata: { name: "old" }, spec: { taints: [taint] } }, TESTER);
  hasRules = true;
  expect(await patched("nodes", "", "old", { metadata: { labels: { a: "b" } } })).toMatchObject({
    metadata: { labels: { a: "b" } },
    spec: { taints: expect.arrayContaining([taint]) as unknown },
  });
  const moved = [{ key: "b", effect: "NoSchedule" }, taint];
  expect(await patched("nodes", "", "old", { spec: { taints: moved } })).toMatchObject({ spec: { taints: moved } });
  await expect(patched("nodes", "", "old", { spec: { taints: [taint, { ...taint, key: "b" }] } })).rejects.toThrow(
    "metadata.taints[1].effect: Unsupported value",
  );
  await expect(patched("nodes", "", "old", { spec: { taints: [taint, { key: "b" }] } })).rejects.toThrow(
    'Node "old" is invalid: metadata.taints[1].effect: Required value',
  );
});

it("an object stored before a field had a default can be updated, even if that field is immutable", async () => {
  const spec = {
    capacity: { storage: "1Gi" },
    accessModes: ["ReadWriteOnce"],
    iscsi: { targetPortal: "nas:3260", iqn: "iqn.2026-01.example:a", lun: 0 },
  };
  hasDefaults = false;
  const stored = await api
    .named("", "persistentvolumes")!
    .writes.create("", { metadata: { name: "old" }, spec }, TESTER);
  expect(stored).not.toHaveProperty("spec.iscsi.iscsiInterface");
  hasDefaults = true;
  expect(await patched("persistentvolumes", "", "old", { metadata: { finalizers: null } })).toHaveProperty(
    "spec.iscsi.iscsiInterface",
    "default",
  );
  await expect(patched("persistentvolumes", "", "old", { spec: { iscsi: { lun: 1 } } })).rejects.toThrow(
    "is immutable after creation",
  );
});

it("a Service that stops being a LoadBalancer loses its health check node port", async () => {
  const spec = {
    type: "LoadBalancer",
    externalTrafficPolicy: "Local",
    healthCheckNodePort: 30012,
    ports: [{ port: 80 }],
  };
  await api.named("", "services")!.writes.create("default", { metadata: { name: "front" }, spec }, TESTER);
  expect(await patched("services", "default", "front", { metadata: { labels: { a: "b" } } })).toHaveProperty(
    "spec.healthCheckNodePort",
    30012,
  );
  expect(await patched("services", "default", "front", { spec: { type: "NodePort" } })).not.toHaveProperty(
    "spec.healthCheckNodePort",
  );
});

it("an event for a cluster-scoped object is recorded in the default namespace", async () => {
  const node = await api.named("", "nodes")!.writes.create("", { metadata: { name: "m1" } }, TESTER);
  const cluster = new Cluster({
    api: new InProcessApiAccess(api),
    mirrored: {},
    clock: nodeClock,
    draw: () => 0.5,
    log: () => undefined,
  });
  await cluster.report(node, "Normal", "NodeNotReady", "Node m1 status is now: NodeNotReady", "node-controller");
  const { items } = await api.named("", "events")!.reads.list("default", EVERYTHING);
  expect(items).toMatchObject([{ reason: "NodeNotReady", involvedObject: { kind: "Node", name: "m1" } }]);
  expect(items[0]).not.toHaveProperty("involvedObject.namespace");
});
