/** Finds the ConfigMaps and Secrets that a pod references, and gives the kubelet's message if one is missing. */
import type { KubeObject } from "../../schema/index.ts";
import { containersOf } from "../../server/objects/amounts.ts";
import { at, type JsonMap, listAt, textAt } from "../../server/objects/kube-object.ts";
import type { PodEnvironment } from "./status.ts";

/** @returns undefined if the object does not exist in the pod's namespace */
export type Find = (plural: "configmaps" | "secrets", name: string) => Promise<KubeObject | undefined>;

const KINDS = [
  ["configMap", "configmaps", "ConfigMap"],
  ["secret", "secrets", "Secret"],
] as const;

export async function missingReferences(
  pod: KubeObject,
  find: Find,
): Promise<Pick<PodEnvironment, "hindrance" | "unconfigured">> {
  const lack = async (holder: unknown, ending: "" | "Ref" | "KeyRef"): Promise<string | undefined> => {
    for (const [field, plural, kind] of KINDS) {
      const reference = at(holder, field + ending);
      if (reference === undefined || at(reference, "optional") === true) continue;
      const [name, key] = [textAt(reference, "name") || textAt(reference, "secretName"), textAt(reference, "key")];
      const found = await find(plural, name);
      if (found === undefined) return `${kind.toLowerCase()} "${name}" not found`;
      if (key !== "" && (found["data"] as JsonMap | undefined)?.[key] === undefined)
        return `couldn't find key ${key} in ${kind} ${pod.metadata.namespace!}/${name}`;
    }
    return undefined;
  };
  const unconfigured = new Map<string, string>();
  // a mounted volume remains even if its source is deleted
  for (const volume of textAt(pod, "status.podIP") === "" ? listAt(pod, "spec.volumes") : []) {
    const why = await lack(volume, "");
    if (why !== undefined)
      return {
        hindrance: ["FailedMount", `MountVolume.SetUp failed for volume "${textAt(volume, "name")}" : ${why}`],
        unconfigured,
      };
  }
  for (const container of containersOf(pod)) {
    const whys = await Promise.all([
      ...listAt(container, "envFrom").map((one) => lack(one, "Ref")),
      ...listAt(container, "env").map((one) => lack(at(one, "valueFrom"), "KeyRef")),
    ]);
    const why = whys.find((one) => one !== undefined);
    if (why !== undefined) unconfigured.set(textAt(container, "name"), why);
  }
  return { hindrance: undefined, unconfigured };
}
