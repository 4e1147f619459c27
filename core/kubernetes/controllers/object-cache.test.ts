import { expect, it } from "vitest";
import type { KubeObject } from "../schema/index.ts";
import { type Labels, ObjectCache } from "./object-cache.ts";

const owner: KubeObject = { apiVersion: "apps/v1", kind: "ReplicaSet", metadata: { name: "web", uid: "u" } };
const pod = (name: string, labels: Labels, { namespace = "shop", controller = true } = {}): KubeObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: {
    name,
    namespace,
    labels,
    ownerReferences: [{ apiVersion: "apps/v1", kind: "ReplicaSet", name: "web", uid: "u", controller }],
  },
});
const names = (objects: readonly KubeObject[]): string => objects.map(({ metadata }) => metadata.name).join(" ");

function mirrorOf(...objects: KubeObject[]): ObjectCache {
  const mirror = new ObjectCache();
  for (const object of objects) mirror.set(object);
  return mirror;
}

it("finds objects by namespace and labels, and the whole namespace for an empty selector", () => {
  const mirror = mirrorOf(
    pod("a", { app: "web", tier: "front" }),
    pod("b", { app: "web" }),
    pod("c", {}),
    pod("d", { app: "web" }, { namespace: "other" }),
  );
  expect(names(mirror.labelled("shop", { app: "web" }))).toBe("a b");
  expect(names(mirror.labelled("shop", { app: "web", tier: "front" }))).toBe("a");
  expect(names(mirror.labelled("shop", { app: "db", tier: "front" }))).toBe("");
  expect(names(mirror.labelled("shop", {}))).toBe("a b c");
});

it("returns the latest version of each object in insertion order", () => {
  const mirror = mirrorOf(pod("a", { app: "web" }), pod("b", { app: "web" }), pod("c", { app: "web" }));
  const changed = pod("a", { app: "web", new: "yes" });
  mirror.set(changed);
  mirror.set(pod("b", { app: "quarantine" }, { controller: false }));
  expect(mirror.ownedBy(owner)).toEqual([changed, mirror.get("shop", "c")]);
  expect(names(mirror.labelled("shop", { app: "web" }))).toBe("a c");
  // a delete event may have different labels than the cached object
  mirror.delete(pod("c", {}));
  expect(names(mirror.labelled("shop", { app: "web" }))).toBe("a");
  expect(names(mirror.all())).toBe("a b");
});

it("keeps the list of a node's pods until one of those pods changes", () => {
  const on = (nodeName: string, name: string): KubeObject => ({ ...pod(name, {}), spec: { nodeName } });
  const mirror = mirrorOf(on("m1", "a"), on("m2", "b"), pod("c", {}));
  const [first, second] = [mirror.onNode("m1"), mirror.onNode("m2")];
  expect([first, second, mirror.onNode("")].map(names)).toEqual(["a", "b", "c"]);
  mirror.set(on("m2", "c"));
  expect(mirror.onNode("m1")).toBe(first);
  expect([mirror.onNode("m2"), mirror.onNode("")].map(names)).toEqual(["b c", ""]);
  mirror.delete(pod("a", {}));
  expect(mirror.onNode("m1")).toEqual([]);
});
