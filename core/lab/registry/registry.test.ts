import { describe, expect, it } from "vitest";
import { encodeStored } from "../../kubernetes/schema/index.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import type { EtcdOperation, RequestFact, StreamFact } from "../../base/probe/apiserver-channel.ts";
import { commandsOf } from "../../contract/kubernetes/request-groups.ts";
import type { KubeRequest } from "../../contract/kubernetes/state.ts";
import { checkArgs } from "../../contract/check.ts";
import { RaftRequestTraces } from "../observation/request-traces.ts";
import { Apiservers } from "./apiservers.ts";
import { detailOf, layoutOf, readObject } from "./decode-object.ts";
import { follow } from "./follow.ts";

const places = layoutOf("/registry");
const kvOf = (key: string, value: Buffer, modRevision = 7): KeyValue =>
  KeyValue.create({ key: Buffer.from(key), value, createRevision: 3, modRevision, version: 2 });
const read = (key: string, value: Buffer) => readObject(kvOf(key, value), places);

const write = (key: string, asked: number, revision: number, op: "put" | "delete" = "put"): EtcdOperation => ({
  op,
  key,
  asked,
  revision,
  found: 0,
  keys: 0,
  at: 0,
  ms: 1,
  outcome: "done",
  error: "",
});
let ids = 0;
function request(what: Partial<RequestFact>): KubeRequest {
  return {
    kind: "request",
    id: ++ids,
    host: "m1",
    life: 1,
    at: 0,
    ms: 2,
    from: "controller",
    verb: "update",
    group: "",
    resource: "pods",
    subresource: "",
    namespace: "default",
    name: "",
    uri: "",
    user: "",
    agent: "x",
    command: "",
    session: "",
    code: 0,
    reason: "",
    message: "",
    source: "etcd",
    resourceVersion: "",
    items: -1,
    owners: [],
    operations: [],
    moreOperations: 0,
    ...what,
  };
}

describe("keys of /registry", () => {
  it.each([
    ["/registry/deployments/default/web", "deployments", "default", "web"],
    ["/registry/services/specs/default/web", "services/specs", "default", "web"],
    ["/registry/minions/m1", "minions", "", "m1"],
    ["/registry/namespaces/default", "namespaces", "", "default"],
    ["/registry/example.com/widgets/default/one", "example.com/widgets", "default", "one"],
    ["/registry/example.com/clusterwidgets/one", "example.com/clusterwidgets", "", "one"],
    [
      "/registry/apiextensions.k8s.io/customresourcedefinitions/widgets.example.com",
      "apiextensions.k8s.io/customresourcedefinitions",
      "",
      "widgets.example.com",
    ],
    ["/registry/clusterroles/system:node", "clusterroles", "", "system:node"],
  ])("%s", (key, resource, namespace, name) => {
    expect(places.of(key)).toEqual({ resource, namespace, name });
  });

  it.each([
    "/registry/health",
    "/registry/",
    "compact_rev_key",
    "/registry/deployments/",
    "/other/deployments/default/web",
  ])("%s is not an object", (key) => {
    expect(places.of(key)).toBeUndefined();
  });
});

describe("values of /registry", () => {
  const map = {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: {
      name: "a",
      namespace: "default",
      creationTimestamp: "2026-01-02T03:04:05Z",
      managedFields: [{ manager: "kubectl" }],
    },
    data: { x: "1" },
  };

  it("are decoded from protobuf, and the key's revision is the object's", async () => {
    const value = encodeStored(map);
    const one = read("/registry/configmaps/default/a", value);
    expect(one.summary).toMatchObject({
      kind: "ConfigMap",
      apiVersion: "v1",
      namespace: "default",
      name: "a",
      created: "2026-01-02T03:04:05Z",
      modRevision: 7,
      form: "protobuf",
      problem: "",
    });
    const detail = detailOf(one, value);
    expect(detail.yaml).toContain('x: "1"');
    expect(detail.yaml).not.toContain("managedFields");
    expect(detail.managed).toContain("manager: kubectl");
  });

  it("is shown as YAML that means the same to kubectl", () => {
    const value = Buffer.from(
      '{"apiVersion":"a.example.com/v1","kind":"A","metadata":{"name":"a"},"spec":{"bytes":9007199254740993,"on":"yes"}}',
    );
    const read = readObject(KeyValue.create({ key: Buffer.from("/registry/a.example.com/as/a"), value }), places);
    expect(detailOf(read, value).yaml).toContain('  bytes: 9007199254740993\n  "on": "yes"\n');
  });

  it("are JSON for a kind defined by a CustomResourceDefinition", () => {
    const widget = { apiVersion: "example.com/v1", kind: "Widget", metadata: { name: "one", namespace: "default" } };
    expect(
      read("/registry/example.com/widgets/default/one", Buffer.from(JSON.stringify(widget))).summary,
    ).toMatchObject({ form: "json", kind: "Widget" });
  });

  it("are reported as encrypted, with the provider and the key name", () => {
    const sealed = Buffer.concat([Buffer.from("k8s:enc:aescbc:v1:key1:"), Buffer.from([1, 2, 255])]);
    expect(read("/registry/secrets/default/s", sealed).summary).toMatchObject({
      form: "encrypted",
      provider: "aescbc",
      keyName: "key1",
      kind: "",
      problem: "",
    });
    expect(read("/registry/secrets/default/s", Buffer.from("k8s:enc:kms:v2:name:\0\x01")).summary).toMatchObject({
      form: "encrypted",
      provider: "kms",
      keyName: "",
    });
  });

  it("are reported as damaged, with the reason", () => {
    const value = encodeStored(map).subarray(0, 40);
    expect(read("/registry/configmaps/default/a", value).summary).toMatchObject({
      form: "protobuf",
      kind: "",
      problem: expect.stringContaining("byte") as string,
    });
    expect(read("/registry/configmaps/default/a", Buffer.alloc(0)).summary).toMatchObject({ form: "unknown" });
  });
});

describe("tracing a command", () => {
  const deployment = { group: "apps", resource: "deployments", namespace: "default", name: "web" };
  const set = { group: "apps", resource: "replicasets", namespace: "default", name: "web-1" };
  const scale = request({
    ...deployment,
    from: "http",
    agent: "kubectl/v1",
    command: "kubectl scale",
    session: "s1",
    verb: "patch",
    at: 100,
    code: 200,
    operations: [write("/registry/deployments/default/web", 10, 20)],
  });
  const replicas = request({
    ...set,
    agent: "deployment-controller",
    at: 150,
    owners: [deployment],
    operations: [write("/registry/replicasets/default/web-1", 11, 21)],
  });
  const pod = request({
    name: "web-1-x",
    verb: "create",
    agent: "replicaset-controller",
    at: 160,
    owners: [set],
    operations: [write("/registry/pods/default/web-1-x", 0, 22)],
  });
  const bound = request({
    name: "web-1-x",
    agent: "default-scheduler",
    at: 170,
    operations: [write("/registry/pods/default/web-1-x", 22, 23)],
  });
  const status = request({
    ...deployment,
    agent: "deployment-controller",
    subresource: "status",
    at: 180,
    operations: [write("/registry/deployments/default/web", 20, 24)],
  });
  const heartbeat = request({
    group: "coordination.k8s.io",
    resource: "leases",
    namespace: "kube-system",
    name: "kube-scheduler",
    at: 165,
    operations: [write("/registry/leases/kube-system/kube-scheduler", 5, 25)],
  });
  const nothing = { heard: [], reported: [], entryOf: () => null };
  const names = (requests: readonly KubeRequest[], from = scale) =>
    follow([`m1/1/${from.id}`], { ...nothing, requests }).requests.map(({ request: one, depth, cause, because }) => [
      one.name,
      one.agent,
      depth,
      cause,
      because,
    ]);

  it("follows only writes that compared against its revisions, and objects that its objects own", () => {
    expect(names([scale, pod, bound, heartbeat, status])).toEqual([
      ["web", "kubectl/v1", 0, 0, "command"],
      ["web", "deployment-controller", 1, 20, "compared"],
    ]);
    const chained = request({
      ...set,
      agent: "deployment-controller",
      at: 150,
      verb: "create",
      owners: [deployment],
      operations: [write("/registry/replicasets/default/web-1", 0, 21)],
    });
    expect(
      names([scale, chained, pod, bound, heartbeat, status]).map(([name, agent, depth, cause]) => [
        name,
        agent,
        depth,
        cause,
      ]),
    ).toEqual([
      ["web", "kubectl/v1", 0, 0],
      ["web-1", "deployment-controller", 1, 20],
      ["web-1-x", "replicaset-controller", 2, 21],
      ["web-1-x", "default-scheduler", 3, 22],
      ["web", "deployment-controller", 1, 20],
    ]);
  });

  it("also follows a controller's update of an owned object", () => {
    expect(names([scale, replicas, pod, bound])).toHaveLength(4);
  });

  it("follows a controller's refused create, but not its retries", () => {
    const refused = [160, 1160].map((at) =>
      request({ name: `web-1-${at}`, verb: "create", agent: "replicaset-controller", at, owners: [set], code: 403 }),
    );
    expect(names([scale, replicas, ...refused]).map(([name]) => name)).toEqual(["web", "web-1", "web-1-160"]);
  });

  it("stops where another client writes the same object", () => {
    const other = request({
      ...deployment,
      from: "http",
      agent: "curl",
      at: 120,
      operations: [write("/registry/deployments/default/web", 20, 26)],
    });
    expect(names([scale, other, replicas, pod])).toEqual([["web", "kubectl/v1", 0, 0, "command"]]);
  });

  it("lists the watches that received or were sent its revisions, and none from another time", () => {
    const stream: StreamFact = {
      kind: "stream",
      id: 4,
      group: "apps",
      resource: "deployments",
      namespace: "",
      from: "http",
      user: "u",
      agent: "kubectl/v1",
      command: "kubectl get",
      session: "",
      openedAt: 1,
      asked: "",
      events: 0,
      bookmarks: 0,
      revision: 0,
      endedAt: null,
      ended: "",
    };
    const servers = new Apiservers(() => 500);
    servers.accept("m1", {
      type: "hello",
      pid: 1,
      node: "m1",
      port: 6443,
      etcdServers: [],
      root: "/registry",
      watchCache: true,
    });
    servers.accept("m1", {
      type: "records",
      dropped: 0,
      records: [
        stream,
        { kind: "heard", at: 102, key: "/registry/deployments/default/web", revision: 20, type: "put", created: false },
        {
          kind: "heard",
          at: 900_000,
          key: "/registry/deployments/default/web",
          revision: 20,
          type: "put",
          created: false,
        },
        { kind: "told", at: 103, stream: 4, revision: 20, type: "MODIFIED" },
      ],
    });
    const { requests } = follow([`m1/1/${scale.id}`], {
      requests: [scale],
      heard: servers.heard,
      reported: servers.reported,
      entryOf: (revision) => (revision === 20 ? { index: 33, term: 2, committedAt: 101, applied: [] } : null),
    });
    expect(requests[0]!.written).toMatchObject([
      {
        revision: 20,
        entry: { index: 33, term: 2 },
        heard: [{ host: "m1", at: 102 }],
        told: [{ at: 103, stream: 4, command: "kubectl get" }],
      },
    ]);
  });
});

describe("requests", () => {
  const http = (what: Partial<RequestFact>): KubeRequest =>
    request({ from: "http", agent: "kubectl/v1.30 (linux/amd64)", user: "admin", code: 200, verb: "get", ...what });

  it("of one session are one command, even with other requests in between", () => {
    const commands = commandsOf([
      http({ at: 1, session: "a", command: "kubectl apply" }),
      http({ at: 2, session: "b", command: "kubectl get" }),
      http({ at: 9000, session: "a", command: "kubectl apply", operations: [write("/k", 0, 5)] }),
    ]);
    expect(commands.map(({ words, requests, revisions }) => [words, requests.length, revisions])).toEqual([
      ["kubectl get", 1, []],
      ["kubectl apply", 2, [5]],
    ]);
  });

  it("of a client without a session are one command while they are consecutive", () => {
    const commands = commandsOf([http({ at: 0 }), http({ at: 1000 }), http({ at: 4000 })]);
    expect(commands.map(({ words, requests }) => [words, requests.length])).toEqual([
      ["kubectl", 1],
      ["kubectl", 2],
    ]);
  });

  it("that get NotFound before a create have not failed", () => {
    expect(
      commandsOf([http({ code: 404, session: "a" }), http({ code: 409, verb: "create", session: "a" })])[0]!.failed,
    ).toBe(1);
  });
});

describe("an API server's telemetry", () => {
  it("is kept per process lifetime", () => {
    const hello = {
      type: "hello",
      pid: 1,
      node: "m1",
      port: 6443,
      etcdServers: [],
      root: "/registry",
      watchCache: true,
    } as const;
    const servers = new Apiservers(() => 5);
    servers.accept("m1", hello);
    expect(
      servers.accept("m1", { type: "records", dropped: 3, records: [{ ...request({}), kind: "request" }] }),
    ).toMatchObject([{ host: "m1", life: 1 }]);
    servers.turned("m1", false);
    expect(servers.views()).toMatchObject([{ host: "m1", life: 1, runs: false, missed: 3 }]);
    servers.accept("m1", hello);
    expect(servers.views()).toMatchObject([{ host: "m1", life: 2, runs: true, missed: 0 }]);
  });

  it("is bounded", () => {
    const servers = new Apiservers(() => 5);
    servers.accept("m1", {
      type: "hello",
      pid: 1,
      node: "m1",
      port: 6443,
      etcdServers: [],
      root: "/registry",
      watchCache: true,
    });
    for (let count = 0; count < 40; count++)
      servers.accept("m1", {
        type: "records",
        dropped: 0,
        records: Array.from({ length: 100 }, () => ({ ...request({}), kind: "request" as const })),
      });
    expect(servers.requests.length).toBeGreaterThanOrEqual(1800);
    expect(servers.requests.length).toBeLessThanOrEqual(2000);
  });

  it("keeps old user requests, however many heartbeats came since", () => {
    const servers = new Apiservers(() => 5);
    servers.accept("m1", {
      type: "hello",
      pid: 1,
      node: "m1",
      port: 6443,
      etcdServers: [],
      root: "/registry",
      watchCache: true,
    });
    const report = (...records: RequestFact[]): unknown =>
      servers.accept("m1", { type: "records", dropped: 0, records });
    report(request({ from: "http", agent: "kubectl/v1", command: "kubectl scale", name: "web" }));
    for (let count = 0; count < 5000; count++) report(request({ group: "coordination.k8s.io", resource: "leases" }));
    expect(servers.requests[0]).toMatchObject({ name: "web" });
    expect(servers.requests.length).toBeLessThanOrEqual(2000);
  });
});

describe("the entry of a revision", () => {
  const ways = (): RaftRequestTraces => {
    const made = new RaftRequestTraces();
    for (const [index, key] of [
      [11, "/a"],
      [12, "/b"],
      [13, "/a"],
    ] as const)
      made.accept("m1", "1", {
        kind: "entry",
        at: 1,
        index,
        term: 2,
        operation: "txn",
        key,
        bytes: 1,
        request: `r${index}`,
      });
    return made;
  };
  const applied = (index: number, revision: number) => ({ kind: "applied", at: 2, index, revision }) as const;

  it("is found by the range of indexes in which the store reached it, and by its key", () => {
    const one = ways();
    one.accept("m1", "1", applied(10, 50));
    one.accept("m1", "1", applied(13, 53));
    expect(one.ofRevision(52, "/b")).toMatchObject({ index: 12, term: 2 });
    expect(one.ofRevision(51, "/a")).toBeNull();
    one.accept("m2", "2", applied(11, 51));
    expect(one.ofRevision(51, "/a")).toMatchObject({ index: 11 });
    expect(one.ofRevision(50, "/a")).toBeNull();
    expect(one.ofRevision(54, "/a")).toBeNull();
  });

  it("is not searched for in the log from before a restore", () => {
    const one = ways();
    for (const [index, revision] of [
      [10, 50],
      [11, 51],
    ] as const)
      one.accept("m1", "1", applied(index, revision));
    one.accept("m1", "1", applied(4, 30));
    expect(one.ofRevision(51, "/a")).toBeNull();
  });
});

describe("a request from a window", () => {
  it("is validated", () => {
    expect(
      checkArgs("kubernetes.objects", {
        resource: "services/specs",
        namespace: "",
        after: "",
        limit: 100,
        revision: 0,
      }),
    ).toEqual({
      resource: "services/specs",
      namespace: "",
      after: "",
      limit: 100,
      revision: 0,
    });
    expect(() =>
      checkArgs("kubernetes.objects", { resource: "a//b", namespace: "", after: "", limit: 100, revision: 0 }),
    ).toThrow("resource");
    expect(() => checkArgs("kubernetes.follow", { requests: ["../../x"] })).toThrow("requests[0]");
  });
});
