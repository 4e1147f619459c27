import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { TestBackups } from "../../recovery/backup/testing/backups.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { Client, connectWaitForReady } from "../../etcd/client/index.ts";
import { type ClientService, serveClients } from "../../etcd/rpc/serve-clients.ts";
import { MemoryServer } from "../../etcd/rpc/testing/memory-server.ts";
import { encodeStored } from "../../kubernetes/schema/index.ts";
import { fileKeys, fileValue } from "../snapshots/key-state.ts";
import { countResources } from "./count-resources.ts";
import { detailOf, layoutOf, readObject } from "./decode-object.ts";
import { comparableYaml } from "./object-text.ts";
import { Objects } from "./objects.ts";

const configMap = (data: Record<string, string>, manager = "kubectl"): Buffer =>
  encodeStored({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a", managedFields: [{ manager }] }, data });

describe("the objects of a store", () => {
  const many = (prefix: string, length: number): string[] => Array.from({ length }, (_, at) => `${prefix}${100 + at}`);
  const KEYS = [
    ...many("configmaps/web/item-", 30),
    "configmaps/web-2/Web",
    "events/misplaced",
    ...many("events/shop/e", 40),
    ...many("example.com/gadgets/g", 3),
    ...many("example.com/widgets/shop/w", 9),
    "health",
    ...many("minions/m", 12),
    "services/specs/shop/web",
  ];
  let server: MemoryServer;
  let service: ClientService;
  let client: Client;
  let keysRead = 0;

  beforeAll(async () => {
    server = await MemoryServer.open();
    service = await serveClients(server, { listenUrls: ["http://127.0.0.1:0"] });
    client = new Client(connectWaitForReady(service.addresses));
    await Promise.all(KEYS.map((key) => client.put({ key: Buffer.from(`/registry/${key}`), value: configMap({}) })));
    const range = client.range.bind(client);
    client.range = async (...args) => {
      const answer = await range(...args);
      keysRead += answer.kvs.length;
      return answer;
    };
  });
  afterAll(async () => {
    client.channel.close();
    await service.close();
    server.close();
  });

  it.each([1, 2, 5, 31, 1000])("are all counted, in pages of %i keys", async (pageKeys) => {
    const { resources, others } = await countResources(client, layoutOf("/registry"), 0, pageKeys);
    expect(
      resources.map(({ resource, count, namespaces }) => [resource, count, Object.fromEntries(namespaces)]),
    ).toEqual([
      ["configmaps", 31, { web: 30, "web-2": 1 }],
      ["events", 41, { shop: 40 }],
      ["example.com/gadgets", 3, {}],
      ["example.com/widgets", 9, { shop: 9 }],
      ["minions", 12, {}],
      ["services/specs", 1, { shop: 1 }],
    ]);
    expect(others).toBe(1);
  });

  it("are counted without reading every key", async () => {
    keysRead = 0;
    await countResources(client, layoutOf("/registry"), 0, 2);
    expect(keysRead).toBeLessThan(KEYS.length / 4);
  });

  it("are found by name beyond the first page, and not by namespace", async () => {
    const objects = new Objects(
      () => client,
      (call) => call,
      () => "/registry",
    );
    const args = { resource: "configmaps", namespace: "", after: "", limit: 2, revision: 0 };
    expect(await objects.objects({ ...args, containing: "ITEM-129" })).toMatchObject({
      objects: [{ name: "item-129", kind: "ConfigMap" }],
      more: false,
      searched: { keys: 31 },
    });
    expect((await objects.objects({ ...args, containing: "web" })).objects.map(({ name }) => name)).toEqual(["Web"]);
  });
});

it("every kind of object in a real cluster is shown in full", async () => {
  const backups = new TestBackups();
  onTestFinished(() => backups.close());
  const file = backups.fixture("plain");
  const layout = layoutOf("/registry");
  const kinds = new Set<string>();
  for (const [key, at] of (await fileKeys(file)).keys) {
    // There are two thousand Events, and they are all alike.
    if (key.startsWith("/registry/events/") && kinds.has("Event")) continue;
    const value = (await fileValue(file, at))!;
    const { kind, problem, yaml } = detailOf(
      readObject(KeyValue.create({ key: Buffer.from(key), value }), layout),
      value,
    );
    expect([key, problem, yaml.includes("# not shown")]).toEqual([key, "", false]);
    expect(yaml).toContain(`\nkind: ${kind}\n`);
    kinds.add(kind);
  }
  expect([...kinds]).toEqual(expect.arrayContaining(["FlowSchema", "IPAddress", "ResourceClaim", "Tenant"]));
  expect(layout.kindOf("flowschemas")).toBe("FlowSchema");
});

describe("two values of a key", () => {
  const yaml = (mode: string): string =>
    `apiVersion: v1\ndata:\n  mode: ${mode}\nkind: ConfigMap\nmetadata:\n  name: a`;
  const calm = configMap({ mode: "calm" });

  it("are compared as YAML, without managedFields", () => {
    expect(comparableYaml(calm, configMap({ mode: "busy" }, "helm"))).toEqual({ from: yaml("calm"), to: yaml("busy") });
    expect(comparableYaml(undefined, calm)).toEqual({ from: "", to: yaml("calm") });
  });

  it("show managedFields if nothing else differs", () => {
    expect(comparableYaml(calm, configMap({ mode: "calm" }, "helm"))?.to).toContain("manager: helm");
  });

  it.each(["text", '{"items":1}', "k8s:enc:aescbc:v1:key1:\x01", "k8s\0\x0a\x7f", ""])(
    "have no YAML if one of them is %j",
    (other) => {
      expect(comparableYaml(calm, Buffer.from(other))).toBeUndefined();
    },
  );

  it("have no YAML if it would hide their difference", () => {
    const json = '{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"a"}}';
    expect(comparableYaml(Buffer.from(json), Buffer.from(`${json}\n`))).toBeUndefined();
  });
});
