/**
 * The garbage collector (kubernetes pkg/controller/garbagecollector): deletes objects whose owners no longer exist.
 * Foreground deletion waits for blocking dependents, and orphan deletion removes their owner references.
 */
import type { KubeObject, OwnerReference } from "../schema/index.ts";
import { sameJson } from "../server/objects/kube-object.ts";
import { typeName } from "../server/served-type.ts";
import { BURST, CACHED_RESOURCES, type Cluster } from "./cluster.ts";
import type { Kind } from "./api-access.ts";
import { withOwners } from "./workloads/ownership.ts";

const NAME = "garbage-collector";
const FOREGROUND = "foregroundDeletion";
const ORPHAN = "orphan";
/** These objects are created and deleted in large numbers, and own nothing. */
const SKIPPED = new Set(["events", "leases.coordination.k8s.io", "nodes", "namespaces"]);

/** Resources whose every change reaches the controllers through a watch. */
const WATCHED = new Set(
  Object.entries(CACHED_RESOURCES).flatMap(([plural, fields]) => (Object.keys(fields).length === 0 ? plural : [])),
);
const POLLED_MAX = 10;

export interface Found {
  readonly type: Kind;
  readonly object: KubeObject;
}

const placeOf = (
  kind: string,
  { namespace = "", name, uid }: Pick<KubeObject["metadata"], "namespace" | "name" | "uid">,
): string => `${kind} ${namespace} ${name} ${uid}`;

const waitsForDependents = (object: KubeObject | undefined): boolean =>
  object?.metadata.deletionTimestamp !== undefined && object.metadata.finalizers?.includes(FOREGROUND) === true;

/**
 * Whether a pass may have anything to do. A pass needs a linearizable read for each uncached resource, and this needs
 * none. What it misses in a cache that is behind, it finds the next time.
 */
export async function mayHaveGarbage(cluster: Cluster): Promise<boolean> {
  const objects: (readonly KubeObject[])[] = [];
  for (const type of await cluster.api.stored())
    if (!SKIPPED.has(typeName(type))) objects.push(await cluster.listCached(type.group, type.plural));
  // nodes own the mirror pods
  const owners = new Set(
    [...objects.flat(), ...(await cluster.listCached("", "nodes"))].map(({ kind, metadata }) =>
      placeOf(kind, metadata),
    ),
  );
  const isLost = (owner: OwnerReference, namespace = ""): boolean =>
    !owners.has(placeOf(owner.kind, { ...owner, namespace })) && !owners.has(placeOf(owner.kind, owner));
  return objects
    .flat()
    .some(
      ({ metadata: { deletionTimestamp, namespace, ownerReferences = [] } }) =>
        deletionTimestamp !== undefined || ownerReferences.some((owner) => isLost(owner, namespace)),
    );
}

/** Whether one of the objects that a pass returned has been written or removed since. */
export async function hasProgressed(cluster: Cluster, polled: readonly Found[]): Promise<boolean> {
  for (const { type, object } of polled) {
    const { namespace = "", name = "", resourceVersion } = object.metadata;
    const now = await cluster.read(type.group, type.plural, namespace, name, NAME);
    if (now?.metadata.resourceVersion !== resourceVersion) return true;
  }
  return false;
}

/** Makes one pass over all objects. @returns objects on which the next pass depends, and which no watch covers */
export async function collectGarbage(cluster: Cluster): Promise<readonly Found[]> {
  const pending: Found[] = [];
  const everything = new Map<string, Found>();
  for (const type of await cluster.api.stored()) {
    if (SKIPPED.has(typeName(type))) continue;
    for (const object of await cluster.list(type.group, type.plural, ""))
      everything.set(placeOf(type.kind, object.metadata), { type, object });
  }
  const dependentsOf = (uid: string | undefined): Found[] =>
    [...everything.values()].filter(
      ({ object }) => object.metadata.ownerReferences?.some((owner) => owner.uid === uid) === true,
    );
  const seen = (owner: OwnerReference, namespace: string): KubeObject | undefined =>
    (everything.get(placeOf(owner.kind, { ...owner, namespace })) ?? everything.get(placeOf(owner.kind, owner)))
      ?.object;
  // an owner that was not listed may have been created after the list, so check with the API server
  const asked = new Map<string, Promise<boolean>>();
  const exists = (owner: OwnerReference, namespace: string): Promise<boolean> => {
    if (seen(owner, namespace) !== undefined) return Promise.resolve(true);
    const place = placeOf(owner.kind, { ...owner, namespace });
    if (!asked.has(place)) asked.set(place, isThere(cluster, owner, namespace));
    return asked.get(place)!;
  };
  const hasLiveOwner = async ({ metadata: { ownerReferences = [], namespace = "" } }: KubeObject): Promise<boolean> => {
    const others = ownerReferences.filter((owner) => !waitsForDependents(seen(owner, namespace)));
    return (await Promise.all(others.map((owner) => exists(owner, namespace)))).includes(true);
  };
  /** by the owner's UID */
  const deleted = new Map<string | undefined, number>();
  /** Counts a deletion. Only a watched dependent can wait, because its deletion starts the next pass at once. */
  const fitsBurst = (owner: string | undefined, { plural }: Kind): boolean =>
    !WATCHED.has(plural) || deleted.set(owner, (deleted.get(owner) ?? 0) + 1).get(owner)! <= BURST;
  for (const { type, object } of everything.values()) {
    const { ownerReferences = [], namespace = "", deletionTimestamp, finalizers = [], uid } = object.metadata;
    if (waitsForDependents(object)) {
      const dependents = dependentsOf(uid);
      const blocking = dependents.filter((one) =>
        one.object.metadata.ownerReferences!.some((owner) => owner.uid === uid && owner.blockOwnerDeletion === true),
      );
      for (const { type: of, object: dependent } of dependents) {
        if (dependent.metadata.deletionTimestamp !== undefined || (await hasLiveOwner(dependent))) continue;
        if (!fitsBurst(uid, of)) continue;
        await cluster.remove(of.group, of.plural, dependent, "garbage-collector-controller", {
          propagation: dependentsOf(dependent.metadata.uid).length > 0 ? "Foreground" : "Background",
        });
      }
      pending.push(...dependents);
      if (blocking.length === 0) await release(cluster, type, object, FOREGROUND);
      continue;
    }
    if (deletionTimestamp !== undefined && finalizers.includes(ORPHAN)) {
      for (const one of dependentsOf(uid)) await disown(cluster, one, [uid ?? ""]);
      await release(cluster, type, object, ORPHAN);
      continue;
    }
    if (ownerReferences.length === 0 || deletionTimestamp !== undefined) continue;
    const there = await Promise.all(ownerReferences.map((owner) => exists(owner, namespace)));
    const lost = ownerReferences.filter(
      (owner, index) => there[index] !== true || waitsForDependents(seen(owner, namespace)),
    );
    // a dependent with another owner is kept, and loses its references to deleted or terminating owners
    if (lost.length > 0 && lost.length < ownerReferences.length)
      await disown(
        cluster,
        { type, object },
        lost.map(({ uid: gone }) => gone),
      );
    else if (!there.some(Boolean) && fitsBurst(ownerReferences[0]!.uid, type)) {
      pending.push({ type, object });
      await removeIfStillOwned(cluster, { type, object });
    }
  }
  return pending.filter(({ type }) => !WATCHED.has(type.plural)).slice(0, POLLED_MAX);
}

/** Checks the current object, because an owner may have orphaned it since the list, even in this pass. */
async function removeIfStillOwned(cluster: Cluster, { type, object }: Found): Promise<void> {
  const { namespace = "", name = "", uid, ownerReferences } = object.metadata;
  const now = await cluster.read(type.group, type.plural, namespace, name, NAME);
  if (now?.metadata.uid !== uid || !sameJson(now?.metadata.ownerReferences, ownerReferences)) return;
  await cluster.remove(type.group, type.plural, object, "garbage-collector-controller", {
    resourceVersion: now?.metadata.resourceVersion ?? "",
  });
}

async function disown(cluster: Cluster, { type, object }: Found, uids: readonly string[]): Promise<void> {
  await cluster.change(type.group, type.plural, object, "", NAME, (now) =>
    withOwners(now, (owners) => owners.filter(({ uid }) => !uids.includes(uid))),
  );
}

async function release(cluster: Cluster, type: Kind, object: KubeObject, finalizer: string): Promise<void> {
  await cluster.change(type.group, type.plural, object, "", NAME, (now) => ({
    ...now,
    metadata: { ...now.metadata, finalizers: (now.metadata.finalizers ?? []).filter((one) => one !== finalizer) },
  }));
}

async function isThere(cluster: Cluster, owner: OwnerReference, namespace: string): Promise<boolean> {
  const type = await cluster.api.byKind(owner.apiVersion, owner.kind);
  // an owner of a kind that is not served cannot be checked
  if (type === undefined) return true;
  return (
    (await cluster.read(type.group, type.plural, type.namespaced ? namespace : "", owner.name, NAME))?.metadata.uid ===
    owner.uid
  );
}
