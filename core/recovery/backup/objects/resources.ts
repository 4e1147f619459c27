/** The resources of a backup: the built-in ones, those of its CustomResourceDefinitions, and any others that it has keys of. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { byPriority } from "../../../kubernetes/schema/version-order.ts";
import { at, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { typeName } from "../../../kubernetes/server/served-type.ts";
import { type ClusterApis, servedVersions, type UpstreamResource } from "../../../kubernetes/upstream/index.ts";

export const DEFINITIONS = "customresourcedefinitions.apiextensions.k8s.io";

export interface BackupResource extends Omit<UpstreamResource, "storagePrefix"> {
  /** "pods", "deployments.apps" */
  readonly name: string;
  /** the resource whose keys it reads; another one only for events.events.k8s.io */
  readonly storedAs: string;
  /** unknown: neither built in nor defined in the backup, such as OpenShift's own kinds */
  readonly origin: "built-in" | "custom" | "unknown";
  /** the CustomResourceDefinition, in apiextensions.k8s.io/v1; its last state if it was deleted */
  readonly definition?: KubeObject;
}

/** @param sample one of its objects, as stored */
export function builtInResource(
  resource: UpstreamResource,
  storedAs: string,
  sample: KubeObject | undefined,
  cluster?: ClusterApis,
): BackupResource {
  const apiVersions =
    sample === undefined ? resource.apiVersions : servedVersions(resource, sample.apiVersion, cluster);
  return { ...resource, apiVersions, name: typeName(resource), storedAs, origin: "built-in" };
}

export function customResource(name: string, definition: KubeObject): BackupResource {
  const group = textAt(definition, "spec.group");
  const kind = textAt(definition, "spec.names.kind");
  const versions = listAt(definition, "spec.versions");
  const named = (flag: string): string[] =>
    versions.filter((version) => at(version, flag) === true).map((version) => textAt(version, "name"));
  // Only the webhook could convert between the versions, and it is never called.
  const served = textAt(definition, "spec.conversion.strategy") === "Webhook" ? [] : named("served");
  return {
    name,
    storedAs: name,
    origin: "custom",
    stable: true,
    definition,
    group,
    kind,
    plural: textAt(definition, "spec.names.plural"),
    singular: textAt(definition, "spec.names.singular") || kind.toLowerCase(),
    shortNames: listAt(definition, "spec.names.shortNames").map(String),
    categories: listAt(definition, "spec.names.categories").map(String),
    namespaced: textAt(definition, "spec.scope") === "Namespaced",
    apiVersions: (served.length > 0 ? served : named("storage")).sort(byPriority).map((one) => `${group}/${one}`),
  };
}

/** @param sample one of its objects, if any can be read */
export function unknownResource(name: string, namespaced: boolean, sample: KubeObject | undefined): BackupResource {
  const [plural = "", ...group] = name.split(".");
  return {
    name,
    storedAs: name,
    origin: "unknown",
    stable: false,
    group: sample === undefined ? group.join(".") : sample.apiVersion.replace(/\/?[^/]*$/, ""),
    kind: sample?.kind ?? "",
    plural,
    singular: sample?.kind.toLowerCase() ?? "",
    shortNames: [],
    categories: [],
    namespaced,
    apiVersions: sample === undefined ? [] : [sample.apiVersion],
  };
}

/**
 * Whether kubectl would take the text for this resource: its plural, singular, kind or short name, optionally followed
 * by its group, or by its version and group.
 */
export function isNamed(resource: BackupResource, text: string): boolean {
  const [name = "", ...rest] = text.toLowerCase().split(".");
  const suffix = rest.join(".");
  const { group, plural, singular, kind, shortNames, apiVersions } = resource;
  if (text === resource.name) return true;
  if (name === "" || ![plural, singular, kind.toLowerCase(), ...shortNames].includes(name)) return false;
  const versioned = apiVersions.map((apiVersion) => `${apiVersion.split("/").at(-1)}.${group}`);
  return suffix === "" || `${group}.`.startsWith(`${suffix}.`) || versioned.includes(suffix);
}
