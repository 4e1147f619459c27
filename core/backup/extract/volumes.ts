/** Decides whether a claim's PersistentVolume can be exported with it, and says what became of its data. */
import type { KubeObject } from "../../kubernetes/schema/index.ts";
import { isPlainObject, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { LastState } from "./deletion.ts";
import { commandArguments, type Notes, type Topic } from "./notes.ts";

const EMPTY_VOLUME =
  "For a new, empty volume, remove the PersistentVolume from the file and volumeName from its claim.";

const DATA_DELETED: Topic = (list) =>
  `The data of these volumes is probably lost, because they were released with the reclaim policy Delete: ${list}. ` +
  `Check your storage system. ${EMPTY_VOLUME}`;
const DATA_AT_RISK: Topic = (list) =>
  `These volumes have the reclaim policy Delete, so their data is probably lost if their claims were deleted after ` +
  `the backup: ${list}. ${EMPTY_VOLUME}`;
const RELEASED: Topic = (list, names) =>
  `A volume that still exists in the cluster as Released keeps its new claim Pending (${list}). ` +
  `After applying, run this for Released volumes only: kubectl patch pv ${commandArguments(names)} ` +
  `-p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'`;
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

export function noteVolume({ entry, began }: LastState, volume: KubeObject, notes: Notes): void {
  if (textAt(volume, "spec.claimRef.name") === "") return;
  if (textAt(volume, "spec.persistentVolumeReclaimPolicy") === "Delete")
    notes.about(began > 0 || textAt(volume, "status.phase") === "Released" ? DATA_DELETED : DATA_AT_RISK, entry.name);
  else if (entry.deletedAt === 0) notes.about(RELEASED, entry.name);
}
