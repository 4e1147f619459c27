import { beforeEach, expect, it } from "vitest";
import { nodeClock } from "../../ground/platform/node/clock.ts";
import { Api, type Resource } from "../server/api.ts";
import { ClusterIps } from "../server/cluster-ips.ts";
import { PLAIN_DELETE } from "../server/delete-options.ts";
import { noEncryption } from "../server/encryption-config.ts";
import { EVERYTHING } from "../server/list-options.ts";
import { MemoryStore } from "../server/testing/memory-store.ts";
import { plainKinds } from "../server/testing/plain-kinds.ts";
import { Cluster, MIRRORED } from "./cluster.ts";
import { InnerDoor } from "./inner-door.ts";
import { collect } from "./garbage.ts";

const context = { manager: "test", dryRun: false, fieldValidation: "Strict", warn: () => undefined } as const;
let cluster: Cluster;
let maps: Resource;

beforeEach(async () => {
  let uid = 0;
  const api = new Api({
    store: new MemoryStore(),
    root: "/registry",
    kinds: plainKinds,
    transformerFor: noEncryption,
    eventTtl: 3600,
    watchCache: false,
    ips: new ClusterIps("10.96.0.0/24"),
    clock: nodeClock,
    draw: () => 0.5,
    newUid: () => `uid-${++uid}`,
    log: () => undefined,
  });
  cluster = new Cluster({ door: new InnerDoor(api), mirrored: MIRRORED, clock: nodeClock, draw: () => 0.5, log: () => undefined });
  maps = api.named("", "configmaps")!;
  await api.named("", "namespaces")!.writes.create("", { metadata: { name: "default" } }, context);
  const owner = await maps.writes.create("default", { metadata: { name: "a-owner" } }, context);
  const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "a-owner", uid: owner.metadata.uid! }];
  await maps.writes.create("default", { metadata: { name: "b-owned", ownerReferences } }, context);
});

async function left(propagation: "Background" | "Foreground" | "Orphan"): Promise<readonly (readonly [string | undefined, number])[]> {
  await maps.writes.delete("default", "a-owner", { ...PLAIN_DELETE, propagation });
  for (let round = 0; round < 3; round++) await collect(cluster);
  return (await maps.reads.list("default", EVERYTHING)).items.map(({ metadata }) => [metadata.name, metadata.ownerReferences?.length ?? 0]);
}

it("what belongs to something that is deleted goes after it", async () => {
  expect(await left("Background")).toEqual([]);
});
it("or before it, in the foreground", async () => {
  expect(await left("Foreground")).toEqual([]);
});
it("what an owner lets go stays, and forgets it", async () => {
  expect(await left("Orphan")).toEqual([["b-owned", 0]]);
});
