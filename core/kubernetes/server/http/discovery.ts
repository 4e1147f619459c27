/**
 * Discovery: which groups, versions and resources there are (/api, /apis and below), plain and aggregated
 * (apidiscovery.k8s.io/v2).
 */
import { byPriority } from "../../schema/version-order.ts";
import type { JsonMap } from "../objects/kube-object.ts";
import { groupVersion, type ServedType } from "../served-type.ts";
import { buildDateOf } from "../../../base/platform/kubernetes-build-dates.ts";
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { releaseIn, kubernetesMinor } from "../../../base/platform/kubernetes-versions.ts";

const release = releaseIn(process.env);
const minor = kubernetesMinor(release);

/** The /version response of this kube-apiserver release, except for the compiler, which is ours. */
export const VERSION = {
  major: "1",
  minor: String(minor),
  ...(hasChange(release, "emulationVersion") && {
    emulationMajor: "1",
    emulationMinor: String(minor),
    minCompatibilityMajor: "1",
    minCompatibilityMinor: String(minor - 1),
  }),
  gitVersion: `${release}+quorum-lab`,
  gitCommit: "",
  gitTreeState: "clean",
  buildDate: buildDateOf(release),
  goVersion: `node${process.versions.node}`,
  compiler: "esbuild",
  platform: `${process.platform === "win32" ? "windows" : process.platform}/${process.arch === "x64" ? "amd64" : process.arch}`,
};

export type GroupVersion = Pick<ServedType, "group" | "version">;

function groups(types: readonly GroupVersion[]): Map<string, GroupVersion[]> {
  const found = new Map<string, GroupVersion[]>();
  for (const type of types) {
    const list = found.get(type.group) ?? [];
    list.push(type);
    found.set(type.group, list);
  }
  return found;
}

/** The preferred one first. */
const versionsOf = (types: readonly GroupVersion[]): string[] =>
  [...new Set(types.map(({ version }) => version))].sort(byPriority);

function apiGroup(name: string, types: readonly GroupVersion[]): JsonMap {
  const versions = versionsOf(types).map((version) => ({
    groupVersion: groupVersion({ group: name, version }),
    version,
  }));
  return { name, versions, preferredVersion: versions[0] };
}

export function coreVersions(address: string): JsonMap {
  return {
    kind: "APIVersions",
    versions: ["v1"],
    serverAddressByClientCIDRs: [{ clientCIDR: "0.0.0.0/0", serverAddress: address }],
  };
}

export function groupList(types: readonly GroupVersion[]): JsonMap {
  return {
    kind: "APIGroupList",
    apiVersion: "v1",
    groups: [...groups(types)].filter(([name]) => name !== "").map(([name, of]) => apiGroup(name, of)),
  };
}

/** Returns undefined for an unknown group. */
export function groupOf(types: readonly GroupVersion[], name: string): JsonMap | undefined {
  const of = groups(types).get(name);
  return of === undefined ? undefined : { kind: "APIGroup", apiVersion: "v1", ...apiGroup(name, of) };
}

/** Returns undefined for an unknown version. */
export function resourceList(types: readonly ServedType[], group: string, version: string): JsonMap | undefined {
  const of = types.filter((type) => type.group === group && type.version === version);
  if (of.length === 0) return undefined;
  const resources = of.flatMap((type) => [
    {
      name: type.plural,
      singularName: type.singular,
      namespaced: type.namespaced,
      kind: type.kind,
      verbs: type.verbs,
      ...(type.shortNames.length === 0 ? {} : { shortNames: type.shortNames }),
      ...(type.categories.length === 0 ? {} : { categories: type.categories }),
    },
    ...type.subresources.map((sub) => ({
      name: `${type.plural}/${sub.name}`,
      singularName: "",
      namespaced: type.namespaced,
      ...(sub.version === undefined ? {} : { group: sub.group, version: sub.version }),
      kind: sub.kind,
      verbs: sub.verbs,
    })),
  ]);
  return { kind: "APIResourceList", apiVersion: "v1", groupVersion: groupVersion({ group, version }), resources };
}

/**
 * @param core whether this is for /api instead of /apis @param unavailable versions whose APIService is not available
 */
export function aggregated(
  types: readonly ServedType[],
  core: boolean,
  apiVersion: string,
  unavailable: readonly GroupVersion[],
): JsonMap {
  const items = [...groups([...types, ...unavailable])]
    .filter(([name]) => (name === "") === core)
    .map(([name, of]) => ({
      metadata: name === "" ? {} : { name },
      versions: versionsOf(of).map((version) => {
        const resources = types
          .filter((type) => type.group === name && type.version === version)
          .map(aggregatedResource);
        return resources.length === 0 ? { version, freshness: "Stale" } : { version, freshness: "Current", resources };
      }),
    }));
  return { kind: "APIGroupDiscoveryList", apiVersion, metadata: {}, items };
}

function aggregatedResource(type: ServedType): JsonMap {
  return {
    resource: type.plural,
    responseKind: { group: type.group, version: type.version, kind: type.kind },
    scope: type.namespaced ? "Namespaced" : "Cluster",
    singularResource: type.singular,
    verbs: type.verbs,
    ...(type.shortNames.length === 0 ? {} : { shortNames: type.shortNames }),
    ...(type.categories.length === 0 ? {} : { categories: type.categories }),
    ...(type.subresources.length === 0
      ? {}
      : {
          subresources: type.subresources.map((sub) => ({
            subresource: sub.name,
            responseKind: { group: sub.group ?? type.group, version: sub.version ?? type.version, kind: sub.kind },
            verbs: sub.verbs,
          })),
        }),
  };
}
