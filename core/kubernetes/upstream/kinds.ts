/** The versions in which each built-in kind exists, or has existed. */
import { groupOf } from "../schema/table/registry.ts";
import { byPriority } from "../schema/version-order.ts";
import { KINDS } from "./gen/table.ts";

export interface KindVersion {
  readonly apiVersion: string;
  readonly group: string;
  readonly kind: string;
  readonly namespaced: boolean;
  /** neither alpha nor beta */
  readonly stable: boolean;
  /** the first minor release of Kubernetes that has it; approximate before 1.21 */
  readonly since: number;
  /** the first that no longer serves it, or Infinity */
  readonly removed: number;
}

function kindVersion(line: string): KindVersion {
  const [apiVersion = "", kind = "", scope, since, removed = Infinity] = line.split(" ");
  const { group, version } = groupOf(apiVersion);
  const [namespaced, stable] = [scope === "Namespaced", /^v\d+$/.test(version)];
  return { apiVersion, group, kind, namespaced, stable, since: Number(since), removed: Number(removed) };
}

let byKind: Map<string, KindVersion[]> | undefined;

/** By the name of the kind, the preferred version first. A kind may be in several groups. */
export function kindVersions(): ReadonlyMap<string, readonly KindVersion[]> {
  if (byKind !== undefined) return byKind;
  byKind = new Map();
  for (const one of KINDS.trim().split("\n").map(kindVersion))
    byKind.set(one.kind, [...(byKind.get(one.kind) ?? []), one]);
  for (const versions of byKind.values())
    versions.sort((a, b) => byPriority(groupOf(a.apiVersion).version, groupOf(b.apiVersion).version));
  return byKind;
}
