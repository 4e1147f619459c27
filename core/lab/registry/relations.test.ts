import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { ObjectRelations } from "../../contract/kubernetes/object-relations.ts";
import { Client, connectWaitForReady } from "../../etcd/client/index.ts";
import { type ClientService, serveClients } from "../../etcd/rpc/serve-clients.ts";
import { MemoryServer } from "../../etcd/rpc/testing/memory-server.ts";
import { GraphReader } from "./graph-reader.ts";
import { Objects } from "./objects.ts";
import { Relations } from "./relations.ts";

const DELETED = "2026-01-02T03:04:05Z";
let server: MemoryServer;
let service: ClientService;
let client: Client;
let relations: Relations;

const put = (key: string, value: string): Promise<unknown> =>
  client.put({ key: Buffer.from(`/registry/${key}`), value: Buffer.from(value) });
/** An object's UID is its name, unless the metadata has another. */
function store(key: string, kind: string, metadata: object = {}, rest: object = {}): Promise<unknown> {
  const name = key.split("/").at(-1);
  return put(key, JSON.stringify({ apiVersion: "v1", kind, metadata: { name, uid: name, ...metadata }, ...rest }));
}
const owner = (name: string, kind = "ConfigMap", apiVersion = "v1") => ({ apiVersion, kind, name, uid: name });
const configMap = (name: string, ...ownerReferences: object[]): Promise<unknown> =>
  store(`configmaps/shop/${name}`, "ConfigMap", { ownerReferences });
const of = async (key: string): Promise<ObjectRelations> => (await relations.of(Buffer.from(`/registry/${key}`)))!;
const treeOf = async (key: string): Promise<string[]> =>
  (await of(key)).rows.map(
    ({ depth, name, state, repeated }) => `${"  ".repeat(depth)}${name} ${repeated ? "repeated" : state}`,
  );

beforeEach(async () => {
  server = await MemoryServer.open();
  service = await serveClients(server, { listenUrls: ["http://127.0.0.1:0"] });
  client = new Client(connectWaitForReady(service.addresses));
  relations = new Relations(
    () => client,
    () => "/registry",
  );
});
afterEach(async () => {
  client.channel.close();
  await service.close();
  server.close();
});

describe("the owner tree", () => {
  it("has the object's owners and dependents, but not its siblings, and follows changes", async () => {
    await Promise.all([
      configMap("a"),
      configMap("b", owner("a")),
      configMap("sibling", owner("a")),
      configMap("c", owner("b")),
    ]);
    expect(await treeOf("configmaps/shop/b")).toEqual(["a live", "  b live", "    c live"]);
    await configMap("c");
    expect(await treeOf("configmaps/shop/b")).toEqual(["a live", "  b live"]);
  });

  it("ends a cycle, and shows an object with two owners in full only once", async () => {
    await Promise.all([configMap("a", owner("b")), configMap("b", owner("a")), configMap("c"), configMap("d")]);
    expect(await treeOf("configmaps/shop/a")).toEqual(["b live", "  a live", "    b repeated"]);
    await configMap("e", owner("c"), owner("d"));
    expect(await treeOf("configmaps/shop/e")).toEqual(["d live", "  e live", "c live", "  e repeated"]);
  });

  it.each([
    ["is gone", "missing", true, () => undefined],
    ["is in another namespace", "missing", true, () => store("secrets/other/a", "Secret")],
    ["was created again", "replaced", true, () => store("secrets/shop/a", "Secret", { uid: "new" })],
    ["is encrypted", "unchecked", false, () => put("secrets/shop/a", "k8s:enc:aescbc:v1:key1:x")],
    ["is corrupt", "unchecked", false, () => put("secrets/shop/a", "k8s\0\x0a\x7f")],
  ])("marks an owner that %s as %s", async (_, state, isGarbage, prepare) => {
    await Promise.all([prepare(), configMap("b", owner("a", "Secret"))]);
    expect(await of("configmaps/shop/b")).toMatchObject({
      rows: [{ name: "a", state }, { name: "b" }],
      waits: isGarbage ? [{ on: "garbage-collector" }] : [],
      coverage: { partial: false, unreadable: isGarbage ? 0 : 1 },
    });
  });

  it("does not promise that the garbage collector acts on an owner of an undefined kind", async () => {
    await configMap("b", owner("a", "Widget", "example.com/v1"));
    expect(await of("configmaps/shop/b")).toMatchObject({ rows: [{ state: "missing" }, {}], waits: [] });
  });

  it("is null for an object that is encrypted or absent, and survives metadata of the wrong type", async () => {
    await put("secrets/shop/a", "k8s:enc:aescbc:v1:key1:x");
    await store("configmaps/shop/odd", "ConfigMap", { ownerReferences: "x", finalizers: 7, deletionTimestamp: {} });
    expect([await of("secrets/shop/a"), await of("secrets/shop/none")]).toEqual([null, null]);
    expect(await treeOf("configmaps/shop/odd")).toEqual(["odd live"]);
  });

  it("says when there are too many objects to read, and then calls no owner missing", async () => {
    relations = new Relations(
      () => client,
      () => "/registry",
      new GraphReader({ keys: 100, objects: 3, bytes: 1e6 }),
    );
    await Promise.all([..."abcde"].map((name) => configMap(name)));
    await configMap("z", owner("e"));
    expect(await of("configmaps/shop/z")).toMatchObject({
      rows: [{ name: "e", state: "unchecked" }, { name: "z" }],
      waits: [],
      coverage: { partial: true },
    });
  });

  it("has at most 200 rows", async () => {
    await Promise.all([configMap("a"), ...Array.from({ length: 210 }, (_, at) => configMap(`b${at}`, owner("a")))]);
    const { rows, more } = await of("configmaps/shop/a");
    expect([rows.length, more]).toEqual([200, true]);
  });
});

describe("a terminating object waits", () => {
  const conditions = (...all: (readonly [string, string, string?])[]) => ({
    status: { conditions: all.map(([type, status, message]) => ({ type, status, message })) },
  });

  it("for the kubelet of its node, and a claim for the pod that uses it", async () => {
    const spec = { nodeName: "w1", volumes: [{ persistentVolumeClaim: { claimName: "data" } }] };
    await store("pods/shop/p", "Pod", { deletionTimestamp: DELETED, deletionGracePeriodSeconds: 30 }, { spec });
    const wait = { on: "kubelet", node: "w1", until: Date.parse(DELETED) };
    expect((await of("pods/shop/p")).waits).toEqual([{ ...wait, nodeState: "missing" }]);
    await store("minions/w1", "Node", {}, conditions(["Ready", "Unknown"]));
    expect((await of("pods/shop/p")).waits).toEqual([{ ...wait, nodeState: "not-ready" }]);
    const metadata = { deletionTimestamp: DELETED, finalizers: ["kubernetes.io/pvc-protection"] };
    await store("persistentvolumeclaims/shop/data", "PersistentVolumeClaim", metadata);
    expect((await of("persistentvolumeclaims/shop/data")).waits).toMatchObject([{ blockers: [{ name: "p" }] }]);
  });

  it("for the objects of its namespace, and for an APIService that its conditions name", async () => {
    const failure = ["NamespaceDeletionDiscoveryFailure", "True", "failing: metrics.k8s.io/v1beta1"] as const;
    const status = conditions(failure, ["NamespaceContentRemaining", "False"]);
    await store(
      "namespaces/shop",
      "Namespace",
      { deletionTimestamp: DELETED },
      { spec: { finalizers: ["kubernetes"] }, ...status },
    );
    await configMap("a");
    await store("configmaps/shop/held", "ConfigMap", { finalizers: ["example.com/hold"] });
    for (const name of ["v1beta1.metrics.k8s.io", "v1.unrelated.io"])
      await store(
        `apiregistration.k8s.io/apiservices/${name}`,
        "APIService",
        {},
        conditions(["Available", "False", "no service"]),
      );
    expect((await of("namespaces/shop")).waits).toMatchObject([
      {
        finalizer: "kubernetes",
        count: 2,
        blockers: [{ name: "held", finalizers: ["example.com/hold"] }, { name: "a" }],
      },
      { on: "api-service", service: { name: "v1beta1.metrics.k8s.io" }, message: "no service" },
      { on: "condition", type: failure[0] },
    ]);
  });
});

it("a custom resource links to its definition, whose page lists the schema", async () => {
  const size = { type: "integer", default: 1, "x-kubernetes-validations": [{ rule: "self < 5" }] };
  const openAPIV3Schema = { properties: { spec: { type: "object", required: ["size"], properties: { size } } } };
  const spec = {
    group: "example.com",
    names: { plural: "widgets", kind: "Widget" },
    versions: [{ name: "v1", served: true, storage: true }],
    validation: { openAPIV3Schema },
  };
  await store(
    "apiextensions.k8s.io/customresourcedefinitions/widgets.example.com",
    "CustomResourceDefinition",
    {},
    { spec },
  );
  await store("example.com/widgets/shop/w", "Widget");
  const objects = new Objects(
    () => client,
    (call) => call,
    () => "/registry",
  );
  const widget = await objects.object({ key: btoa("/registry/example.com/widgets/shop/w"), revision: 0 });
  const { found } = await objects.object({ key: widget.found!.definedBy!.key, revision: 0 });
  expect(found!.definedBy).toBeUndefined();
  expect(found!.definition).toMatchObject({
    resource: widget.found!.resource,
    fields: [
      { path: ".spec" },
      { path: ".spec.size", type: "integer", required: true, rules: ["default: 1", "rule: self < 5"] },
    ],
  });
});
