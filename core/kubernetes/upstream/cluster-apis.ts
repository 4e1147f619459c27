/**
 * What a cluster's own API server served. It registers an APIService for each of its group versions, so their names
 * show which alpha and beta APIs were enabled, and roughly which release it was.
 */
import { groupVersion } from "../server/served-type.ts";
import { kindVersions } from "./kinds.ts";

export interface ClusterApis {
  readonly apiVersions: ReadonlySet<string>;
  /** the oldest minor release of Kubernetes that has all of them; the cluster's may be later */
  readonly release: number;
}

/**
 * @param apiServices names such as "v1.apps" @returns undefined if the API server has not registered its built-in
 * groups
 */
export function clusterApis(apiServices: readonly string[]): ClusterApis | undefined {
  const apiVersions = new Set(
    apiServices.map((name) => {
      const [version = "", ...group] = name.split(".");
      return groupVersion({ group: group.join("."), version });
    }),
  );
  if (!apiVersions.has("v1")) return undefined;
  const introduced = new Map<string, number>();
  for (const { apiVersion, since } of [...kindVersions().values()].flat())
    if (apiVersions.has(apiVersion)) introduced.set(apiVersion, Math.min(since, introduced.get(apiVersion) ?? since));
  return { apiVersions, release: Math.max(...introduced.values()) };
}
