import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { Api, Resource } from "../server/api.ts";
import { PLAIN_DELETE } from "../server/http/delete-options.ts";
import { EVERYTHING } from "../server/http/list-options.ts";
import { memoryApi, TESTER } from "../server/testing/memory-api.ts";
import { Cluster, CACHED_RESOURCES } from "./cluster.ts";
import { InProcessApiAccess } from "./in-process-access.ts";
import { collectGarbage, hasProgressed, mayHaveGarbage } from "./garbage-collector.ts";

let api: Api;
let cluster: Cluster;
let maps: Resource;

beforeEach(async () => {
  api = memoryApi(nodeClock);
  cluster = new Cluster({
    api: new InProcessApiAccess(api),
    mirrored: CACHED_RESOURCES,
    clock: nodeClock,
    draw: () => 0.5,
    log: () => undefined,
  });
  maps = api.named("", "configmaps")!;
  await api.named("", "namespaces")!.writes.create("", { metadata: { name: "default" } }, TESTER);
  const owner = await maps.writes.create("default", { metadata: { name: "a-owner" } }, TESTER);
  const ownerReferences = [{ apiVersion: "v1", kind: "ConfigMap", name: "a-owner", uid: owner.metadata.uid! }];
  await maps.writes.create("default", { metadata: { name: "b-owned", ownerReferences } }, TESTER);
});
afterEach(() => cluster.close());

async function left(
  propagation: "Background" | "Foreground" | "Orphan",
): Promise<readonly (readonly [string | undefined, number])[]> {
  await maps.writes.delete("default", "a-owner", { ...PLAIN_DELETE, propagation });
  for (let round = 0; round < 3; round++) await collectGarbage(cluster);
  return (await maps.reads.list("default", EVERYTHING)).items.map(({ metadata }) => [
    metadata.name,
    metadata.ownerReferences?.length ?? 0,
  ]);
}

it("deletes dependents after their owner in background deletion", async () => {
  expect(await left("Background")).toEqual([]);
});
it("deletes dependents before their owner in foreground deletion", async () => {
  expect(await left("Foreground")).toEqual([]);
});
it("notices when a dependent that no watch covers stops blocking its owner", async () => {
  const setFinalizers = (finalizers: string[]): Promise<unknown> =>
    maps.writes.change("default", "b-owned", "", TESTER, (found) => ({
      ...found,
      metadata: { ...found.metadata, finalizers },
    }));
  await setFinalizers(["example.com/hold"]);
  await maps.writes.change("default", "b-owned", "", TESTER, (found) => {
    found.metadata.ownerReferences![0]!.blockOwnerDeletion = true;
    return found;
  });
  expect(await left("Foreground")).toHaveLength(2);
  const polled = await collectGarbage(cluster);
  expect(await hasProgressed(cluster, polled)).toBe(false);
  await setFinalizers([]);
  expect(await hasProgressed(cluster, polled)).toBe(true);
  expect(await collectGarbage(cluster)).toEqual([]);
});
it("keeps a dependent that has another owner in foreground deletion", async () => {
  const other = await maps.writes.create("default", { metadata: { name: "c-owner" } }, TESTER);
  await maps.writes.change("default", "b-owned", "", TESTER, (found) => {
    found.metadata.ownerReferences!.push({
      apiVersion: "v1",
      kind: "ConfigMap",
      name: "c-owner",
      uid: other.metadata.uid!,
    });
    return found;
  });
  expect(await left("Foreground")).toEqual([
    ["b-owned", 1],
    ["c-owner", 0],
  ]);
});
it("keeps orphaned dependents and removes their owner reference", async () => {
  expect(await left("Orphan")).toEqual([["b-owned", 0]]);
});
it.each(["Background", "Foreground", "Orphan"] as const)(
  "finds out from the watch caches alone that a deletion in %s mode needs a pass",
  async (propagation) => {
    await api.start();
    const list = vi.spyOn(cluster.api, "list");
    await expect.poll(() => mayHaveGarbage(cluster)).toBe(false);
    await maps.writes.delete("default", "a-owner", { ...PLAIN_DELETE, propagation });
    await expect.poll(() => mayHaveGarbage(cluster)).toBe(true);
    expect(list).not.toHaveBeenCalled();
    api.close();
  },
);
it("does not list cached resources again, and treats an owner in another namespace as missing", async () => {
  const secrets = api.named("", "secrets")!;
  await api.named("", "namespaces")!.writes.create("", { metadata: { name: "other" } }, TESTER);
  const owner = await secrets.writes.create("default", { metadata: { name: "owner" } }, TESTER);
  const ownerReferences = [{ apiVersion: "v1", kind: "Secret", name: "owner", uid: owner.metadata.uid! }];
  for (const namespace of ["default", "other"])
    await secrets.writes.create(namespace, { metadata: { name: "owned", ownerReferences } }, TESTER);
  cluster.start();
  await expect.poll(() => cluster.filled).toBe(true);
  const list = vi.spyOn(cluster.api, "list");
  await collectGarbage(cluster);
  expect(list.mock.calls.map(([, plural]) => plural)).toContain("configmaps");
  expect(list.mock.calls.map(([, plural]) => plural)).not.toContain("secrets");
  expect(
    (await secrets.reads.list("", EVERYTHING)).items.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
  ).toEqual(["default/owned", "default/owner"]);
});
