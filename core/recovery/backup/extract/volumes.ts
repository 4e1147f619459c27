/** Prepares a PersistentVolume for its restored claim, and says what became of its data. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { isPlainObject, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { Backup } from "../backup.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import type { LastState } from "./deletion.ts";
import type { Notes, Topic } from "./notes.ts";

const EMPTY_VOLUME =
  "For a new, empty volume, remove the PersistentVolume from the file and volumeName from its claim.";

const DATA_DELETED: Topic = (list) =>
  `The data of these volumes is probably lost, because they were released with the reclaim policy Delete: ${list}. ` +
  `Check your storage system. ${EMPTY_VOLUME}`;
const DATA_AT_RISK: Topic = (list) =>
  `These volumes have the reclaim policy Delete, so their data is probably lost if their claims were deleted after ` +
  `the backup: ${list}. ${EMPTY_VOLUME}`;
const NO_POLICY: Topic = (list) =>
  `The reclaim policy Delete is not exported, so that applying cannot delete data: ${list}. An existing volume ` +
  `keeps its policy, and a new one gets Retain.`;
const RELEASED: Topic = (list) =>
  `A volume that still exists in the cluster as Released keeps its new claim Pending (${list}). ` +
  `The commands free such a volume for that claim, and change no other.`;
export const NO_VOLUME: Topic = (list) =>
  `These claims are exported without their volume, and stay Pending unless you remove their volumeName: ${list}.`;

/**
 * Reserves the volume for the claim, so that no other claim binds it first.
 * @returns false if it has been given to another claim, from which applying it would take it away
 */
export function reserveVolume(volume: KubeObject, claim: KubeObject): boolean {
  const { namespace, name } = claim.metadata;
  const { spec } = volume;
  if (!isPlainObject(spec)) return true;
  spec["claimRef"] ??= { apiVersion: "v1", kind: "PersistentVolumeClaim", namespace, name };
  return textAt(spec, "claimRef.namespace") === namespace && textAt(spec, "claimRef.name") === name;
}

/** NAMESPACE/NAME, or "/" */
export const claimOf = (volume: KubeObject): string =>
  `${textAt(volume, "spec.claimRef.namespace")}/${textAt(volume, "spec.claimRef.name")}`;

/** Whether the volume belongs to another claim at the end of the history than in this state. */
export function isReassigned({ objects }: Backup, { key }: ObjectEntry, volume: KubeObject): boolean {
  const { object } = objects.readStored(objects.entry(key)!.record);
  return object !== undefined && claimOf(object) !== "/" && claimOf(object) !== claimOf(volume);
}

export function mayBeReleased({ resource, deletedAt }: ObjectEntry, object: KubeObject): boolean {
  return resource === "persistentvolumes" && deletedAt === 0 && textAt(object, "spec.claimRef.name") !== "";
}

/** Changes the volume. Call it before the volume is cleaned. */
export function prepareVolume({ entry, began }: LastState, volume: KubeObject, notes: Notes): void {
  const { spec } = volume;
  if (!isPlainObject(spec) || textAt(spec, "claimRef.name") === "") return;
  if (mayBeReleased(entry, volume)) notes.about(RELEASED, entry.name);
  if (spec["persistentVolumeReclaimPolicy"] !== "Delete") return;
  notes.about(began > 0 || textAt(volume, "status.phase") === "Released" ? DATA_DELETED : DATA_AT_RISK, entry.name);
  // If the volume was saved by setting Retain after the backup, applying Delete would destroy its data at once.
  delete spec["persistentVolumeReclaimPolicy"];
  notes.about(NO_POLICY, entry.name);
}
