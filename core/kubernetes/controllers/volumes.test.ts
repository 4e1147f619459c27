import { expect, it } from "vitest";
import type { KubeObject } from "../schema/index.ts";
import { volumeFor } from "./volumes.ts";

const volume = (name: string, storage: string, spec: object = {}): KubeObject => ({
  apiVersion: "v1",
  kind: "PersistentVolume",
  metadata: { name },
  spec: { capacity: { storage }, accessModes: ["ReadWriteOnce"], volumeMode: "Filesystem", ...spec },
  status: { phase: "Available" },
});
const claim = (spec: object = {}): KubeObject => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "data", namespace: "shop", uid: "u" },
  spec: {
    resources: { requests: { storage: "5Gi" } },
    accessModes: ["ReadWriteOnce"],
    volumeMode: "Filesystem",
    ...spec,
  },
});
const chosen = (spec: object, ...volumes: KubeObject[]): string | undefined =>
  volumeFor(claim(spec), volumes)?.metadata.name;

it("binds a claim to the smallest sufficient volume", () => {
  expect(chosen({}, volume("big", "100Gi"), volume("small", "1Gi"), volume("right", "6Gi"))).toBe("right");
  expect(chosen({}, volume("small", "4999Mi"))).toBeUndefined();
  expect(chosen({}, volume("other", "9Gi", { storageClassName: "fast" }))).toBeUndefined();
  expect(chosen({ accessModes: ["ReadWriteMany"] }, volume("once", "9Gi"))).toBeUndefined();
});

it("prefers a volume reserved for the claim, and skips volumes of other claims", () => {
  const reference = { namespace: "shop", name: "data" };
  expect(chosen({}, volume("right", "6Gi"), volume("kept", "50Gi", { claimRef: reference }))).toBe("kept");
  expect(chosen({}, volume("taken", "6Gi", { claimRef: { ...reference, uid: "an older one" } }))).toBeUndefined();
  expect(chosen({ volumeName: "named" }, volume("right", "6Gi"), volume("named", "50Gi"))).toBe("named");
});
