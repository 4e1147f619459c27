/** Pod helpers for controllers: ownership, state, and creating pods from a template. Pure. */
import type { KubeObject, OwnerReference } from "../schema/index.ts";
import { at, isPlainObject, type JsonMap, textAt } from "../server/objects/kube-object.ts";
import { isReady } from "../server/objects/conditions.ts";
import { jsonText } from "../schema/json-text.ts";

export function ownerOf(object: KubeObject): OwnerReference {
  return {
    apiVersion: object.apiVersion,
    kind: object.kind,
    name: object.metadata.name!,
    uid: object.metadata.uid!,
    controller: true,
    blockOwnerDeletion: true,
  };
}

export const controllerOf = (object: KubeObject): OwnerReference | undefined =>
  object.metadata.ownerReferences?.find(({ controller }) => controller === true);

/** Whether its containers have terminated and will not be restarted. */
export function isPodTerminal(pod: KubeObject): boolean {
  return ["Succeeded", "Failed"].includes(textAt(pod, "status.phase"));
}

/** Neither terminated nor being deleted. */
export function isActive(pod: KubeObject): boolean {
  return pod.metadata.deletionTimestamp === undefined && !isPodTerminal(pod);
}

export function podFrom(
  owner: KubeObject,
  extra: { readonly labels?: Record<string, string>; readonly spec?: JsonMap } = {},
): JsonMap {
  const template = at(owner, "spec.template");
  const metadata = isPlainObject(template) && isPlainObject(template["metadata"]) ? template["metadata"] : {};
  const spec = isPlainObject(template) && isPlainObject(template["spec"]) ? template["spec"] : {};
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      generateName: `${owner.metadata.name!}-`,
      namespace: owner.metadata.namespace!,
      labels: { ...(metadata["labels"] as JsonMap | undefined), ...extra.labels },
      ...(isPlainObject(metadata["annotations"]) ? { annotations: metadata["annotations"] } : {}),
      ownerReferences: [ownerOf(owner)],
    },
    spec: { ...structuredClone(spec), ...extra.spec },
  };
}

/** Chooses the pods to delete on a scale-down, least ready first. */
export function podsToDelete(pods: readonly KubeObject[], count: number): KubeObject[] {
  const rank = (pod: KubeObject): number =>
    textAt(pod, "spec.nodeName") === "" ? 0 : textAt(pod, "status.phase") !== "Running" ? 1 : isReady(pod) ? 3 : 2;
  const born = (pod: KubeObject): number => Date.parse(pod.metadata.creationTimestamp ?? "");
  return [...pods].sort((a, b) => rank(a) - rank(b) || born(b) - born(a)).slice(0, Math.max(0, count));
}

/** The template hash used in names: FNV-1a over the JSON, in an alphabet that cannot spell words. */
export function templateHash(template: unknown): string {
  let hash = 0x811c9dc5;
  for (const byte of Buffer.from(jsonText(sorted(template)))) hash = Math.imul(hash ^ byte, 0x01000193) >>> 0;
  return [...String(hash)].map((digit) => "bcdfghjklm"[Number(digit)]).join("");
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return (value as unknown[]).map(sorted);
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, one]) => [key, sorted(one)]),
  );
}
