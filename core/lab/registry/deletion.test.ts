/** Deletions by the real registry and controllers, as their traces and the remaining objects show them. */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { nodeClock as clock } from "../../base/platform/node/clock.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { type KubeRequest, requestName } from "../../contract/kubernetes/state.ts";
import type { DeletionRow } from "../../contract/kubernetes/object-relations.ts";
import { CACHED_RESOURCES, Cluster } from "../../kubernetes/controllers/cluster.ts";
import { collectGarbage } from "../../kubernetes/controllers/garbage-collector.ts";
import { InProcessApiAccess } from "../../kubernetes/controllers/in-process-access.ts";
import { emptyNamespaces } from "../../kubernetes/controllers/namespace-deletion.ts";
import type { KubeObject } from "../../kubernetes/schema/index.ts";
import type { Api } from "../../kubernetes/server/api.ts";
import { type DeleteOptions, PLAIN_DELETE } from "../../kubernetes/server/http/delete-options.ts";
import type { Writes } from "../../kubernetes/server/registry/writes.ts";
import { memoryApi, TESTER } from "../../kubernetes/server/testing/memory-api.ts";
import { MemoryStore } from "../../kubernetes/server/testing/memory-store.ts";
import { plainKinds } from "../../kubernetes/server/testing/plain-kinds.ts";
import { controllerTraceStart } from "../../kubernetes/server/tracing/request-trace.ts";
import { TraceStore } from "../../kubernetes/server/tracing/trace-store.ts";
import { Trace } from "../../kubernetes/server/tracing/trace.ts";
import { layoutOf } from "./decode-object.ts";
import { Deletions } from "./deletion-tree.ts";
import { follow } from "./follow.ts";
import { storedFacts } from "./graph-reader.ts";
import { ObjectGraph } from "./object-graph.ts";

const HOLD = "example.com/hold";
const layout = layoutOf("/registry");
let api: Api;
let store: MemoryStore;
let cluster: Cluster;
let requests: KubeRequest[];
/** Every reading advances the trace's clock, so that the order of writes does not depend on the computer's speed. */
let time: number;

const typeOf = ({ apiVersion, kind }: Pick<KubeObject, "apiVersion" | "kind">) => api.byKind(apiVersion, kind)!;

function create(type: string, name: string, metadata: object = {}, rest: object = {}): Promise<KubeObject> {
  const [apiVersion, kind] = type.split(" ") as [string, string];
  const { writes } = typeOf({ apiVersion, kind });
  return writes.create("shop", { apiVersion, kind, metadata: { name, ...metadata }, ...rest }, TESTER);
}

const ownedBy = ({ apiVersion, kind, metadata: { name, uid } }: KubeObject) => ({
  ownerReferences: [{ apiVersion, kind, name, uid, blockOwnerDeletion: true }],
});

/** Like a request over HTTP, it does not know the object's owners in advance. @returns the request's name */
async function send(
  agent: string,
  verb: string,
  object: KubeObject,
  write: (writes: Writes, namespace: string, name: string) => Promise<{ readonly metadata?: object }>,
): Promise<string> {
  const { type, writes } = typeOf(object);
  const { namespace = "", name = "" } = object.metadata;
  const start = { ...controllerTraceStart(agent, verb), group: type.group, resource: type.plural, namespace, name };
  await api.trace.during({ ...start, ...(agent === "kubectl" && { from: "http" }) }, () =>
    write(writes, namespace, name),
  );
  return requestName(requests.findLast((one) => one.agent === agent)!);
}
const remove = (object: KubeObject, options: Partial<DeleteOptions> = {}, agent = "kubectl"): Promise<string> =>
  send(agent, "delete", object, (writes, ...place) => writes.delete(...place, { ...PLAIN_DELETE, ...options }));
const release = (object: KubeObject): Promise<string> =>
  send("kubectl", "patch", object, (writes, ...place) =>
    writes.change(...place, "", TESTER, (found) => ({ ...found, metadata: { ...found.metadata, finalizers: [] } })),
  );

async function collect(): Promise<void> {
  for (let round = 0; round < 4; round++) await collectGarbage(cluster);
}

async function rowsOf(command: string): Promise<readonly DeletionRow[]> {
  const { items } = await store.range("/registry/", "/registry0", 0, 0);
  const objects = items.map(({ key, value }) => storedFacts(KeyValue.create({ key: Buffer.from(key), value }), layout));
  return new Deletions([command], requests).tree(new ObjectGraph(objects, false)).rows;
}

/** One line for each object: its state, its writers in order, and what it waits for. */
async function treeOf(command: string): Promise<string[]> {
  return (await rowsOf(command)).map(({ depth, name, state, steps, waits }) => {
    const writers = steps.map(({ by }) => by.replace(/^garbage-collector.*/, "gc"));
    const causes = waits.flatMap((wait) =>
      wait.on === "condition" ? [] : wait.on === "finalizer" ? wait.finalizer : wait.on,
    );
    return `${"  ".repeat(depth)}${name} ${state} [${writers.join(" ")}] ${causes.join(" ")}`.trimEnd();
  });
}

const effectsOf = (command: string): string[] =>
  follow([command], { requests, heard: [], reported: [], entryOf: () => null })
    .requests.filter(({ depth }) => depth > 0)
    .map(({ request: { verb, name }, because }) => `${verb} ${name}: ${because}`);

let namespace: KubeObject;

beforeEach(async () => {
  [requests, time, store] = [[], 0, new MemoryStore()];
  const ticking = { now: () => (time += 10), monotonic: () => 0, after: clock.after.bind(clock) };
  const trace = new Trace(ticking, { send: () => undefined, busy: () => false });
  vi.spyOn(trace, "add").mockImplementation((record) => {
    if (record.kind === "request") requests.push({ ...record, host: "m1", life: 1 });
  });
  trace.start();
  const traced = new TraceStore(store, trace);
  api = memoryApi(clock, plainKinds, { storeFor: () => traced, trace, plugins: new Set() });
  const access = new InProcessApiAccess(api);
  cluster = new Cluster({ api: access, mirrored: CACHED_RESOURCES, clock, draw: () => 0.5, log: () => undefined });
  namespace = await create("v1 Namespace", "shop");
});
afterEach(async () => {
  await cluster.close();
  api.close();
  api.trace.close();
});

describe("the deletion of a Deployment", () => {
  let deployment: KubeObject;
  let set: KubeObject;
  let pod: KubeObject;
  const stopPod = (): Promise<string> => remove(pod, { grace: 0 }, "kubelet");

  beforeEach(async () => {
    deployment = await create("apps/v1 Deployment", "web");
    set = await create("apps/v1 ReplicaSet", "web-1", ownedBy(deployment));
    pod = await create("v1 Pod", "web-1-x", ownedBy(set), { spec: { nodeName: "m1", containers: [] } });
  });

  it("in the background removes the owner first, however late the garbage collector runs", async () => {
    const command = await remove(deployment);
    expect(await treeOf(command)).toEqual([
      "web removed [kubectl]",
      "  web-1 live [] garbage-collector",
      "    web-1-x live []",
    ]);
    expect(effectsOf(command)).toEqual([]);
    time += 600_000;
    await collect();
    expect((await treeOf(command)).at(-1)).toBe("    web-1-x terminating [gc] kubelet");
    await stopPod();
    expect(await treeOf(command)).toEqual([
      "web removed [kubectl]",
      "  web-1 removed [gc]",
      "    web-1-x removed [gc kubelet]",
    ]);
    expect(effectsOf(command)).toEqual(["delete web-1: owned", "delete web-1-x: owned", "delete web-1-x: deleting"]);
  });

  it("in the foreground removes the owner last", async () => {
    const command = await remove(deployment, { propagation: "Foreground" });
    await collect();
    expect(await treeOf(command)).toEqual([
      "web terminating [kubectl] foregroundDeletion",
      "  web-1 terminating [gc] foregroundDeletion",
      "    web-1-x terminating [gc] kubelet",
    ]);
    expect((await rowsOf(command))[0]!.waits).toMatchObject([{ count: 1, blockers: [{ name: "web-1" }] }]);
    await stopPod();
    await collect();
    const ends = (await rowsOf(command)).map(({ steps }) => steps.at(-1)!);
    expect(ends.toSorted((a, b) => a.revision - b.revision)).toMatchObject([
      { name: "web-1-x", state: "removed" },
      { name: "web-1", state: "removed", released: ["foregroundDeletion"] },
      { name: "web", state: "removed", released: ["foregroundDeletion"] },
    ]);
  });

  it("with orphaning keeps the ReplicaSet, whose later deletion is another tree", async () => {
    const command = await remove(deployment, { propagation: "Orphan" });
    await collect();
    const later = await remove(set);
    await collect();
    expect(await treeOf(command)).toEqual(["web removed [kubectl gc]", "  web-1 live [gc]"]);
    expect(effectsOf(command)).toEqual(["update web-1: owned", "update web: compared"]);
    expect(await treeOf(later)).toEqual(["web-1 removed [kubectl]", "  web-1-x terminating [gc] kubelet"]);
  });

  it("is continued by a later command that removes a finalizer", async () => {
    const held = await create("v1 ConfigMap", "held", { ...ownedBy(deployment), finalizers: [HOLD] });
    const command = await remove(deployment, { propagation: "Foreground" });
    await collect();
    await stopPod();
    await collect();
    expect(await treeOf(command)).toContain(`  held terminating [gc] ${HOLD}`);
    expect(await treeOf(await remove(held))).toEqual(await treeOf(command));
    time += 600_000;
    const patch = await release(held);
    await collect();
    expect(await treeOf(patch)).toEqual(await treeOf(command));
    expect(await treeOf(patch)).toEqual(
      expect.arrayContaining(["web removed [kubectl gc]", "  held removed [gc kubectl]"]),
    );
    expect(effectsOf(patch)).toEqual(["update web: unblocked"]);
  });

  it("is not linked to the dependents of another object with the same name", async () => {
    const first = await remove(deployment);
    const again = await create("apps/v1 Deployment", "web");
    await create("apps/v1 ReplicaSet", "web-2", ownedBy(again));
    await remove(again);
    await collect();
    expect((await rowsOf(first)).map(({ name }) => name)).toEqual(["web", "web-1", "web-1-x"]);
    expect(effectsOf(first).join()).not.toContain("web-2");
  });

  it("has owners in the trace of each removal, although the response is only a Status", async () => {
    await remove(set, {}, "generic-garbage-collector");
    expect(requests.at(-1)!.owners).toEqual([
      { group: "apps", resource: "deployments", namespace: "shop", name: "web" },
    ]);
  });

  it("is not implied by that of its pod, which is replaced once", async () => {
    const command = await remove(pod);
    for (const name of ["web-1-y", "web-1-z"])
      await cluster.create(
        "",
        "pods",
        { metadata: { name, namespace: "shop", ...ownedBy(set) }, spec: {} },
        "replicaset",
      );
    expect(effectsOf(command)).toEqual(["create web-1-y: replaced"]);
    expect(await treeOf(command)).toEqual(["web-1-x terminating [kubectl] kubelet"]);
  });

  it("shows the traced writes alone if etcd cannot be read", async () => {
    const command = await remove(deployment);
    await collect();
    expect(new Deletions([command], requests).tree(undefined)).toMatchObject({
      rows: [{ state: "removed" }, { state: "removed" }, { name: "web-1-x", state: "terminating", waits: [] }],
      coverage: null,
    });
  });
});

it("the deletion of a namespace lists its objects, and waits for their finalizers", async () => {
  await create("v1 ConfigMap", "plain");
  const held = await create("v1 ConfigMap", "held", { finalizers: [HOLD] });
  const command = await remove(namespace);
  cluster.start();
  await expect.poll(() => cluster.filled).toBe(true);
  await emptyNamespaces(cluster);
  expect(await treeOf(command)).toEqual([
    "shop terminating [kubectl] kubernetes",
    `  held terminating [namespace-controller] ${HOLD}`,
    "  plain removed [namespace-controller]",
  ]);
  expect(effectsOf(command)).toEqual(expect.arrayContaining(["delete held: contained", "delete plain: contained"]));
  const patch = await release(held);
  await emptyNamespaces(cluster);
  expect((await treeOf(patch))[0]).toBe("shop removed [kubectl namespace-controller]");
});

it("the deletion of a namespace leaves its other objects until its pods are gone", async () => {
  await create("v1 ConfigMap", "plain");
  const spec = { containers: [{ name: "web", image: "nginx" }] };
  const pod = await create("v1 Pod", "held", { finalizers: [HOLD] }, { spec });
  const command = await remove(namespace);
  cluster.start();
  await expect.poll(() => cluster.filled).toBe(true);
  expect(await emptyNamespaces(cluster)).toBe(true);
  expect(effectsOf(command).join()).not.toContain("plain");
  await release(pod);
  await emptyNamespaces(cluster);
  expect(effectsOf(command)).toContain("delete plain: contained");
});

it("the deletion of a CustomResourceDefinition deletes its objects first, and refuses new objects meanwhile", async () => {
  await api.start();
  const [names, versions] = [{ plural: "widgets", kind: "Widget" }, [{ name: "v1", served: true, storage: true }]];
  const spec = { group: "example.com", scope: "Namespaced", names, versions };
  const crd = await create("apiextensions.k8s.io/v1 CustomResourceDefinition", "widgets.example.com", {}, { spec });
  await expect.poll(() => api.named("example.com", "widgets")).toBeDefined();
  const held = await create("example.com/v1 Widget", "held", { finalizers: [HOLD] });
  await create("example.com/v1 Widget", "plain");
  const command = await remove(crd);
  await expect
    .poll(() => treeOf(command))
    .toEqual([
      "widgets.example.com terminating [kubectl] customresourcecleanup.apiextensions.k8s.io",
      `  held terminating [kube-apiserver] ${HOLD}`,
      "  plain removed [kube-apiserver]",
    ]);
  await expect(create("example.com/v1 Widget", "late")).rejects.toThrow(
    'widgets.example.com "late" is forbidden: create not allowed while custom resource definition is terminating',
  );
  await release(held);
  await expect.poll(() => api.named("example.com", "widgets")).toBeUndefined();
  expect((await treeOf(command))[0]).toBe("widgets.example.com removed [kubectl kube-apiserver]");
});
