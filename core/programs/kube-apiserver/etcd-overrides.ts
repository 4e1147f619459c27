/**
 * --etcd-servers-overrides: stores some resources in another etcd cluster, as large clusters do with Events (apiserver
 * pkg/server/options/etcd.go).
 */
import { isEvent, type ServedType } from "../../kubernetes/server/served-type.ts";
import { FlagError } from "./flags.ts";

/** URLs of members by "GROUP/RESOURCE", in which the resource may be "*". */
export type EtcdOverrides = ReadonlyMap<string, readonly string[]>;

/** Parts of kube-apiserver with a storage of their own serve these, and never look at the flag. */
const UNMOVED_GROUPS: ReadonlySet<string> = new Set(["apiextensions.k8s.io", "apiregistration.k8s.io"]);

/** @throws FlagError */
export function parseOverrides(text: string): EtcdOverrides {
  const overrides = new Map<string, readonly string[]>();
  for (const override of text === "" ? [] : text.split(",")) {
    const [, resource, servers] = /^([^#/]*\/[^#/]*)#([^#]*)$/.exec(override) ?? [];
    if (resource === undefined || servers === undefined)
      throw new FlagError(
        "--etcd-servers-overrides invalid, must be of format: group/resource#servers, where servers are URLs, semicolon separated",
      );
    if (servers !== "") overrides.set(resource, servers.split(";"));
  }
  return overrides;
}

/** undefined: it is kept with all others */
export function serversOf(
  overrides: EtcdOverrides,
  type: Pick<ServedType, "group" | "plural" | "custom">,
): readonly string[] | undefined {
  if (type.custom || UNMOVED_GROUPS.has(type.group)) return undefined;
  // both groups serve the same events, which the core group's name moves
  const group = isEvent(type) ? "" : type.group;
  return overrides.get(`${group}/${type.plural}`) ?? overrides.get(`${group}/*`);
}
