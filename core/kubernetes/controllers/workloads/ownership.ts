/**
 * Adopts and releases objects by label (kubernetes pkg/controller, ControllerRefManager). An owner releases objects
 * that its selector no longer matches, and adopts matching objects without a controller. So relabeling takes a pod out
 * of service, and a workload recreated after --cascade=orphan adopts its old pods.
 */
import { type KubeObject, type OwnerReference } from "../../schema/index.ts";
import { at } from "../../server/objects/kube-object.ts";
import { matchesLabels, ownPods } from "../../server/objects/selectors.ts";
import type { Cluster } from "../cluster.ts";
import type { Labels } from "../object-cache.ts";
import { controllerOf, ownerOf } from "../pods.ts";

const GROUPS = { pods: "", replicasets: "apps", controllerrevisions: "apps" } as const;

export function withOwners(
  object: KubeObject,
  change: (owners: readonly OwnerReference[]) => OwnerReference[],
): KubeObject {
  const { ownerReferences: before = [], ...metadata } = object.metadata;
  const ownerReferences = change(before);
  return { ...object, metadata: ownerReferences.length === 0 ? metadata : { ...metadata, ownerReferences } };
}

/** @param belongs an additional condition besides the labels @returns the objects that the owner now controls */
export async function claim(
  cluster: Cluster,
  plural: keyof typeof GROUPS,
  owner: KubeObject,
  manager: string,
  belongs: (object: KubeObject) => boolean = () => true,
): Promise<KubeObject[]> {
  const { namespace = "", uid } = owner.metadata;
  const selector = ownPods(owner);
  const matches = (one: KubeObject): boolean =>
    selector !== undefined && matchesLabels(selector, one.metadata.labels) && belongs(one);
  const isFree = (one: KubeObject): boolean =>
    controllerOf(one) === undefined && one.metadata.deletionTimestamp === undefined && matches(one);
  // check again on each write, because the object may have changed since it was cached
  const change = (
    one: KubeObject,
    still: (found: KubeObject) => boolean,
    added: readonly OwnerReference[],
  ): Promise<KubeObject | undefined> =>
    cluster.change(GROUPS[plural], plural, one, "", manager, (found) =>
      still(found) ? withOwners(found, (owners) => [...owners.filter((other) => other.uid !== uid), ...added]) : found,
    );
  const own: KubeObject[] = [];
  for (const one of cluster.ownedBy(plural, owner)) {
    if (matches(one)) own.push(one);
    else await change(one, (found) => !matches(found), []);
  }
  const labels =
    at(owner, owner.kind === "ReplicationController" ? "spec.selector" : "spec.selector.matchLabels") ?? {};
  for (const one of cluster.labelled(plural, namespace, labels as Labels).filter(isFree)) {
    const adopted = await change(one, isFree, [ownerOf(owner)]);
    if (adopted !== undefined && controllerOf(adopted)?.uid === uid) own.push(adopted);
  }
  return own;
}
