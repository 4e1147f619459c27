/** Tests our API server's writes and controllers on objects that a newer, real Kubernetes stored. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { seededRandom } from "../../core/base/platform/random.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { bootstrap } from "../../core/kubernetes/controllers/bootstrap.ts";
import { Cluster, CACHED_RESOURCES } from "../../core/kubernetes/controllers/cluster.ts";
import { InProcessApiAccess } from "../../core/kubernetes/controllers/in-process-access.ts";
import { syncDaemonSets } from "../../core/kubernetes/controllers/workloads/daemonset.ts";
import { syncDeployments } from "../../core/kubernetes/controllers/workloads/deployment.ts";
import { syncStatefulSets } from "../../core/kubernetes/controllers/workloads/statefulset.ts";
import { BackWriter } from "../../core/kubernetes/schema/back-writer.ts";
import { encodeStored, type KubeObject, unknownFields } from "../../core/kubernetes/schema/index.ts";
import type { Api } from "../../core/kubernetes/server/api.ts";
import { listAt } from "../../core/kubernetes/server/objects/kube-object.ts";
import { EVERYTHING } from "../../core/kubernetes/server/http/list-options.ts";
import { memoryApi, TESTER } from "../../core/kubernetes/server/testing/memory-api.ts";
import { MemoryStore } from "../../core/kubernetes/server/testing/memory-store.ts";
import { kinds } from "../../core/programs/kube-apiserver/kinds.ts";

let store: MemoryStore;
let api: Api;
let cluster: Cluster;

beforeEach(async () => {
  store = new MemoryStore();
  api = memoryApi(nodeClock, kinds, { storeFor: () => store });
  cluster = new Cluster({
    api: new InProcessApiAccess(api),
    mirrored: CACHED_RESOURCES,
    clock: nodeClock,
    draw: seededRandom(1).float,
    log: () => undefined,
  });
  for (const name of ["shop", "staging"])
    await api.named("", "namespaces")!.writes.create("", { metadata: { name } }, TESTER);
});
afterEach(async () => {
  await cluster.close();
  api.close();
});

const all = async (group: string, plural: string): Promise<readonly KubeObject[]> =>
  (await api.named(group, plural)!.reads.list("", EVERYTHING)).items;
const names = async (group: string, plural: string): Promise<string[]> =>
  (await all(group, plural)).map(
    ({ metadata }) => `${metadata.name!}${metadata.deletionTimestamp === undefined ? "" : " deleted"}`,
  );
const merge = (group: string, plural: string, namespace: string, name: string, patch: object): Promise<unknown> =>
  api.named(group, plural)!.writes.patch(namespace, name, "", "application/merge-patch+json", patch, false, TESTER);

/** A length-delimited protobuf field. */
function field(no: number, ...parts: readonly (Buffer | string)[]): Buffer {
  const out = new BackWriter();
  out.raw(Buffer.concat(parts.map((part) => Buffer.from(part))));
  out.close(no, 0);
  return out.finish();
}
const envelope = (apiVersion: string, kind: string, ...fields: Buffer[]): Buffer =>
  Buffer.concat([
    Buffer.from("k8s\0"),
    field(1, field(1, apiVersion), field(2, kind)),
    field(2, field(1, field(1, "a"), field(3, "shop")), ...fields),
  ]);
const stored = async (key: string): Promise<Buffer> => (await store.get(key)).found!.value;

it("a field that the schema lacks survives a patch and a replace, and is removed with its parent", async () => {
  const key = "/registry/horizontalpodautoscalers/shop/a";
  const later = field(99, field(1, "50m"));
  const spec = field(
    2,
    field(1, field(1, "Deployment"), field(2, "web")),
    Buffer.from([0x18, 2]),
    field(5, field(1, later)),
  );
  await store.put(key, 0, envelope("autoscaling/v2", "HorizontalPodAutoscaler", spec));
  await merge("autoscaling", "horizontalpodautoscalers", "shop", "a", { spec: { maxReplicas: 7 } });
  for (const version of ["v1", "v2"]) {
    const { reads, writes } = api.resource("autoscaling", version, "horizontalpodautoscalers")!;
    const seen = await reads.get("shop", "a");
    expect(seen).toMatchObject({ spec: { maxReplicas: 7 } });
    await writes.update("shop", "a", "", { ...seen, metadata: { ...seen.metadata, labels: { version } } }, TESTER);
    expect(unknownFields(await stored(key))).toEqual(["spec.behavior.scaleUp.#99"]);
    expect((await stored(key)).includes(later)).toBe(true);
  }
  await api
    .resource("autoscaling", "v2", "horizontalpodautoscalers")!
    .writes.patch("shop", "a", "", "application/merge-patch+json", { spec: { behavior: null } }, false, TESTER);
  expect(unknownFields(await stored(key))).toEqual([]);
});

it("an unknown field stays with its list element when that is changed and moved", async () => {
  const key = "/registry/controllers/shop/a";
  const container = (name: string, ...more: Buffer[]): Buffer => field(2, field(1, name), field(2, "nginx"), ...more);
  await store.put(
    key,
    0,
    envelope(
      "v1",
      "ReplicationController",
      field(2, field(3, field(2, container("one", field(99, "later")), container("two")))),
    ),
  );
  const containers = ["new", "two", "one"].map((name) => ({ name, image: "nginx:2" }));
  await merge("", "replicationcontrollers", "shop", "a", {
    spec: { template: { metadata: { labels: { a: "b" } }, spec: { containers } } },
  });
  expect(unknownFields(await stored(key))).toEqual(["spec.template.spec.containers[2].#99"]);
});

it.each([
  ["1.34", '"metadata":{'],
  ["1.33 and earlier", '"metadata":{"creationTimestamp":null,'],
])(
  "the controllers recognise the revisions and ReplicaSets of Kubernetes %s, and still roll out a change",
  async (_, metadata) => {
    for (const line of readFileSync(join(import.meta.dirname, "workloads-1.34.jsonl"), "utf8")
      .trim()
      .split("\n")) {
      // a revision keeps its template as JSON, and so also the fields that the schema lacks
      const object = JSON.parse(
        line.replace(/("\$patch":"replace"),"metadata":\{/, `$1,"later":true,${metadata}`),
      ) as KubeObject;
      const path = [
        api.byKind(object.apiVersion, object.kind)!.type.storagePrefix,
        object.metadata.namespace,
        object.metadata.name,
      ];
      await store.put(`/registry/${path.filter(Boolean).join("/")}`, 0, encodeStored(object));
    }
    const state = (): Promise<string[][]> =>
      Promise.all([names("", "pods"), names("apps", "controllerrevisions"), names("apps", "replicasets")]);
    const before = await state();
    expect(before.map((list) => list.length)).toEqual([2, 2, 1]);
    const sync = async (): Promise<void> => {
      for (const controller of [syncDaemonSets, syncStatefulSets, syncDeployments]) {
        await controller(cluster);
        await cluster.settle();
      }
    };
    cluster.start();
    await expect
      .poll(
        () =>
          (
            [
              "pods",
              "nodes",
              "controllerrevisions",
              "statefulsets",
              "daemonsets",
              "deployments",
              "replicasets",
            ] as const
          ).every((one) => cluster.all(one).length > 0),
        { timeout: 20_000 },
      )
      .toBe(true);
    await sync();
    await sync();
    expect(await state()).toEqual(before);
    expect((await all("apps", "statefulsets"))[0]).toMatchObject({
      status: { updateRevision: "pg-6ff549fb6", updatedReplicas: 1 },
    });
    expect((await all("apps", "daemonsets"))[0]).toMatchObject({ status: { updatedNumberScheduled: 1 } });

    await merge("apps", "statefulsets", "shop", "pg", {
      spec: { template: { metadata: { annotations: { a: "b" } } } },
    });
    await expect.poll(() => sync().then(() => names("", "pods")), { timeout: 20_000 }).toContain("pg-0 deleted");
  },
  60_000,
);

it("bootstrap adds only the permissions that a role lacks, and none without controllers", async () => {
  const run = (updatesRoles: boolean): Promise<void> =>
    bootstrap(cluster, { updatesRoles, port: 6443, serviceAddress: "10.96.0.1", authentication: {} });
  const RBAC = "rbac.authorization.k8s.io";
  const rules = async (): Promise<readonly unknown[]> =>
    listAt(await api.named(RBAC, "clusterroles")!.reads.get("", "system:kube-scheduler"), "rules");
  await run(true);
  const regrouped = (await rules()).flatMap((rule) =>
    listAt(rule, "verbs").map((verb) => ({ ...(rule as object), verbs: [verb] })),
  );
  await merge(RBAC, "clusterroles", "", "system:kube-scheduler", { rules: regrouped });
  await run(true);
  expect(await rules()).toEqual(regrouped);
  await merge(RBAC, "clusterroles", "", "system:kube-scheduler", { rules: regrouped.slice(1) });
  await run(false);
  expect(await rules()).toEqual(regrouped.slice(1));
  await run(true);
  expect(await rules()).toHaveLength(regrouped.length);
}, 60_000);
