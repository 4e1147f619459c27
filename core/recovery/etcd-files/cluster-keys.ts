/** Finds the prefixes under which Kubernetes stores objects, and names the object of each key as kubectl does. */
import type { BackupObjectName } from "../../contract/backups/report.ts";
import { upstreamResources } from "../../kubernetes/upstream/index.ts";
import { typeName } from "../../kubernetes/server/served-type.ts";
import { KeyLayout } from "../../kubernetes/upstream/key-layout.ts";
import { BackupError } from "./backup-error.ts";
import { isKubernetesEncoding } from "./database/read-record.ts";
import type { RecordIndex } from "./database/record-index.ts";

/** OpenShift stores its own kinds under a second prefix. */
const OPENSHIFT = ["/kubernetes.io", "/openshift.io"];
const WELL_KNOWN = ["/registry", ...OPENSHIFT];
/** Every cluster has these, whatever its --etcd-prefix. */
const MARKERS = ["/namespaces/default", "/namespaces/kube-system"];
/** The API server's own state, which no API serves. */
const INTERNAL = new Set(["ranges", "masterleases", "peerserverleases", "health"]);

/** The prefixes of each cluster in the database; several API servers can share one etcd. */
function findClusters(records: RecordIndex): string[][] {
  const found = new Set<string>();
  for (const key of records.keys) {
    const known = WELL_KNOWN.find(
      (prefix) => key[prefix.length] === "/" && !found.has(prefix) && key.startsWith(prefix),
    );
    if (known !== undefined && isKubernetesEncoding(records.at(key)!.encoding)) found.add(known);
    const marker = MARKERS.find((one) => key.endsWith(one));
    if (marker === undefined || records.at(key)!.encoding === "other") continue;
    const prefix = key.slice(0, -marker.length);
    // Not a ConfigMap named "default" in a namespace named "namespaces".
    if (MARKERS.every((one) => records.at(prefix + one) !== undefined)) found.add(prefix);
  }
  // With --etcd-prefix=/registry/a, nothing is stored directly under /registry.
  const isOnlyParent = (prefix: string): boolean =>
    MARKERS.every((one) => records.at(prefix + one) === undefined) &&
    [...found].some((other) => other.startsWith(`${prefix}/`));
  const prefixes = [...found].filter((prefix) => !isOnlyParent(prefix)).sort();
  const openshift = prefixes.filter((prefix) => OPENSHIFT.includes(prefix));
  const others = prefixes.filter((prefix) => !OPENSHIFT.includes(prefix)).map((prefix) => [prefix]);
  const usual = others.filter(([prefix]) => prefix === "/registry");
  return [...new Set([...usual, ...(openshift.length > 0 ? [openshift] : []), ...others])];
}

export class ClusterKeys {
  /** of the cluster that is read; empty without Kubernetes */
  readonly prefixes: readonly string[];
  /** of the other clusters in the database, whose keys are treated as plain keys */
  readonly otherPrefixes: readonly string[];
  private readonly layouts: readonly KeyLayout[];
  /** the built-in resources by their path in a key */
  private readonly typeNames = new Map<string, string>();

  /** @param chosen the cluster to read; by default the one under /registry, or else the first @throws BackupError */
  constructor(records: RecordIndex, chosen?: string) {
    const clusters = findClusters(records);
    const wanted = chosen?.replace(/\/+$/, "");
    const own = wanted === undefined ? clusters[0] : clusters.find((prefixes) => prefixes.includes(wanted));
    if (wanted !== undefined && own === undefined && !records.keys.some((key) => key.startsWith(`${wanted}/`)))
      throw new BackupError("not-found", `no key begins with ${wanted}/`);
    this.prefixes = own ?? (wanted === undefined ? [] : [wanted]);
    this.otherPrefixes = clusters.filter((prefixes) => prefixes !== own).flat();
    const resources = upstreamResources();
    this.layouts = this.prefixes.map((prefix) => new KeyLayout(prefix, resources));
    for (const resource of resources.toReversed()) this.typeNames.set(resource.storagePrefix, typeName(resource));
  }

  /** A key that is not an object has the resource "", and the whole key as its name. */
  locate(key: string): BackupObjectName {
    return this.objectAt(key) ?? { key, resource: "", namespace: "", name: key };
  }

  private objectAt(key: string): BackupObjectName | undefined {
    const under = (prefix: string): boolean => key.startsWith(prefix) && key[prefix.length] === "/";
    const layout = this.layouts.find(({ root }) => under(root));
    if (layout === undefined || this.otherPrefixes.some((other) => other.length > layout.root.length && under(other)))
      return undefined;
    const location = layout.of(key);
    if (location === undefined || INTERNAL.has(location.resource)) return undefined;
    const { resource: path, namespace, name } = location;
    // A custom resource is stored under GROUP/PLURAL, and named PLURAL.GROUP.
    return { key, resource: this.typeNames.get(path) ?? path.split("/").reverse().join("."), namespace, name };
  }
}
