/**
 * An API group version: its types and the resources that it serves. Every file in this directory that exports `apis` is
 * discovered automatically. A resource has its discovery data (names, short names, categories, verbs, subresources) and
 * its storage prefix under `/registry/`, including Kubernetes' built-in overrides (nodes are stored under `minions`,
 * services under `services/specs`, endpoints under `services/endpoints`).
 */
import type { ResourceType, Subresource } from "../object.ts";
import type { Message } from "./define.ts";

export interface Api {
  readonly group: string;
  readonly version: string;
  /** the prefix of its message names */
  readonly package: string;
  /** its position in the discovery list of groups */
  readonly at: number;
  readonly messages: readonly Message[];
  readonly resources: readonly ResourceType[];
}

/** The verbs of a stored resource. */
export const STORED = ["create", "delete", "deletecollection", "get", "list", "patch", "update", "watch"];
export const GET_PUT_PATCH = ["get", "patch", "update"];

export const scale: Subresource = {
  name: "scale",
  group: "autoscaling",
  version: "v1",
  kind: "Scale",
  verbs: GET_PUT_PATCH,
};

interface Names {
  readonly short?: readonly string[];
  readonly categories?: readonly string[];
  readonly cluster?: true;
  readonly prefix?: string;
  readonly plural?: string;
  readonly verbs?: readonly string[];
  /** whether the resource has a status subresource */
  readonly status?: true;
  readonly more?: readonly Subresource[];
}

function resource(group: string, version: string, kind: string, names: Names): ResourceType {
  const singular = kind.toLowerCase();
  const plural = names.plural ?? (singular.endsWith("s") ? `${singular}es` : singular.replace(/y$/, "ie") + "s");
  const status: Subresource[] = names.status === undefined ? [] : [{ name: "status", kind, verbs: GET_PUT_PATCH }];
  return {
    group,
    version,
    kind,
    listKind: `${kind}List`,
    plural,
    singular,
    shortNames: names.short ?? [],
    categories: names.categories ?? [],
    namespaced: names.cluster === undefined,
    storagePrefix: names.prefix ?? plural,
    verbs: names.verbs ?? STORED,
    subresources: [...(names.more ?? []), ...status].sort((a, b) => (a.name < b.name ? -1 : 1)),
  };
}

/** @param kinds the settings of each kind */
export function resourcesOf(group: string, version: string, kinds: Readonly<Record<string, Names>>): ResourceType[] {
  return Object.entries(kinds).map(([kind, names]) => resource(group, version, kind, names));
}
