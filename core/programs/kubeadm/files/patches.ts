/**
 * `--patches`: files named `target[suffix][+type].yaml`, applied in the order of their names to what kubeadm writes.
 */
import { posix } from "node:path";
import { parse, parseAllDocuments } from "yaml";
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { yamlValue } from "../../../base/platform/yaml-value.ts";
import { jsonMerge, jsonPatch, strategicMerge } from "../../../kubernetes/schema/index.ts";
import { type JsonMap, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { yamlText } from "../../../kubernetes/schema/yaml-text.ts";
import { KubeadmError, type KubeadmHost } from "../host.ts";
import { COMPONENTS } from "./manifests.ts";

const TYPES = { strategic: "strategic-merge-patch", merge: "merge-patch", json: "json-patch" } as const;
const TARGETS = ["etcd", ...COMPONENTS, "kubeletconfiguration", "corednsdeployment"];

/** The runs that have already listed the patch files. */
const reported = new WeakSet<KubeadmHost>();

/** @param directory "" for no patches @throws KubeadmError */
export function patched(machine: KubeadmHost, directory: string, target: string, text: string): string {
  if (directory === "") return text;
  if (!machine.has(directory))
    throw new KubeadmError(
      `could not list patch files for path "${directory}": lstat ${directory}: no such file or directory`,
    );
  const targets = [...TARGETS, ...(hasChange(machine.version, "proxyPatchTarget") ? ["kubeproxydaemonset"] : [])];
  const files = machine
    .entries(directory)
    .filter((name) => /\.(yaml|json)$/.test(name))
    .sort();
  const all = files.filter((name) => targets.some((known) => name.startsWith(known)));
  if (!reported.has(machine)) {
    const ignored = files.filter((name) => !all.includes(name));
    machine.say(`[patches] Reading patches from path "${directory}"`);
    for (const name of ignored)
      machine.say(`[patches] Ignoring file "${name}": unknown target, must be one of [${targets.join(" ")}]`);
    if (all.length > 0) machine.say(`[patches] Found the following patch files: [${all.join(" ")}]`);
    if (ignored.length > 0) machine.say(`[patches] Ignored the following files: [${ignored.join(" ")}]`);
  }
  reported.add(machine);
  const names = all.filter((name) => name.startsWith(target));
  return names.reduce((current, name) => {
    const kind = /\+(.*)\.\w+$/.exec(name)?.[1] ?? "strategic";
    if (!Object.hasOwn(TYPES, kind))
      throw new KubeadmError(
        `file "${name}" has an unknown patch type "${kind}", must be one of [json merge strategic]`,
      );
    return withPatchFile(machine, `${directory}/${name}`, kind as keyof typeof TYPES, target, current);
  }, text);
}

/** @throws KubeadmError */
export function withPatchFile(
  machine: KubeadmHost,
  path: string,
  kind: keyof typeof TYPES,
  target: string,
  text: string,
): string {
  const type = `application/${TYPES[kind]}+json`;
  let object = parse(text) as JsonMap;
  try {
    for (const document of parseAllDocuments(machine.read(path))) {
      if (document.errors[0] !== undefined) throw document.errors[0];
      object = applied(object, kind, yamlValue(document, (words) => new Error(words)) ?? {});
      machine.say(`[patches] Applied patch of type "${type}" to target "${target}"`);
    }
  } catch (error) {
    throw new KubeadmError(
      `could not apply the patch ${posix.basename(path)} of type "${type}" to target "${target}": ${(error as Error).message}`,
      { cause: error },
    );
  }
  return yamlText(object);
}

function applied(object: JsonMap, kind: string, patch: unknown): JsonMap {
  if (kind === "json") return jsonPatch(object, patch as unknown[]) as JsonMap;
  // a kubelet's configuration has no lists that are merged by a key
  if (kind === "merge" || object["kind"] === "KubeletConfiguration") return jsonMerge(object, patch) as JsonMap;
  return strategicMerge(
    { apiVersion: textAt(object, "apiVersion"), kind: textAt(object, "kind") },
    object,
    patch as JsonMap,
  );
}
