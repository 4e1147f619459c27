/** Describes a write that is part of a deletion, from the object's metadata before and after it. Pure. */
import type { DeletionStep } from "../../../base/probe/apiserver-channel.ts";
import type { KubeObject } from "../../schema/index.ts";
import { finalizersOf } from "../objects/finalizers.ts";
import type { ServedType } from "../served-type.ts";
import type { StoredChange } from "../storage/resource-store.ts";

const ownerUids = (object: KubeObject): string[] => (object.metadata.ownerReferences ?? []).map(({ uid }) => uid);
const without = (all: readonly string[], others: readonly string[]): string[] =>
  all.filter((one) => !others.includes(one));

/** @returns undefined if the write neither advances a deletion nor removes an owner reference */
export function deletionStep(type: ServedType, change: StoredChange, at: number): DeletionStep | undefined {
  const { key, revision, before, after } = change;
  const { uid = "", namespace = "", name = "", deletionTimestamp, deletionGracePeriodSeconds = 0 } = before.metadata;
  const state =
    after === undefined ? "removed" : after.metadata.deletionTimestamp === undefined ? "live" : "terminating";
  const began = state !== "live" && deletionTimestamp === undefined;
  const finalizers = after === undefined ? [] : finalizersOf(after);
  const released = state === "live" ? [] : without(finalizersOf(before), finalizers);
  const owners = ownerUids(before);
  const disowned = after === undefined ? [] : without(owners, ownerUids(after));
  const graceSeconds = after?.metadata.deletionGracePeriodSeconds ?? 0;
  const shortened = graceSeconds < deletionGracePeriodSeconds;
  if (!began && state !== "removed" && !shortened && released.length + disowned.length === 0) return undefined;
  const object = { group: type.group, resource: type.plural, kind: type.kind, namespace, name, uid, key };
  return { ...object, revision, at, state, began, graceSeconds, finalizers, released, owners, disowned };
}
