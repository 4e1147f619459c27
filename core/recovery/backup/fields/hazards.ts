/** What Kubernetes destroys when a field gets its earlier value back. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { at, listAt, numberAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { Backup } from "../backup.ts";
import type { Lookup } from "../extract/lookup.ts";
import { someOf } from "../extract/notes.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import type { Field } from "./compare.ts";
import { childOf, type FieldPath, pathOf, pathText, startsWith, valueAt } from "./path.ts";

const CLAIM_REF = pathOf("spec", "claimRef");
export const RECLAIM_POLICY = pathOf("spec", "persistentVolumeReclaimPolicy");
const OWNERS = pathOf("metadata", "ownerReferences");
const SCALE = [pathOf("spec", "replicas"), pathOf("spec", "ordinals")];

export interface Hazard {
  /** The fields at or below this path are reverted together, or not at all. */
  readonly path: FieldPath;
  /** what would happen; whole sentences */
  readonly text: string;
}

export interface Reversal {
  readonly backup: Backup;
  readonly lookup: Lookup;
  readonly name: BackupObjectName;
  /** at the end of the history */
  readonly now: KubeObject;
  readonly target: KubeObject;
}

export function hazardOf(reversal: Reversal, { path }: Field): Hazard | undefined {
  const { resource } = reversal.name;
  if (startsWith(path, OWNERS)) return ownerHazard(reversal);
  if (resource === "persistentvolumes") return volumeHazard(reversal, path);
  if (resource === "statefulsets.apps") return scalingHazard(reversal, path);
  return resource === DEFINITIONS ? schemaHazard(reversal, path) : undefined;
}

/** The fields on which the absence of a hazard depends. A command must check that they have not changed. */
export function safeguardsOf({ name, now, target }: Reversal, fields: readonly Field[]): FieldPath[] {
  const touches = (...starts: FieldPath[]): boolean =>
    fields.some(({ path }) => starts.some((start) => startsWith(path, start)));
  if (name.resource === "persistentvolumes" && touches(CLAIM_REF, RECLAIM_POLICY))
    return [CLAIM_REF, RECLAIM_POLICY, pathOf("status", "phase")];
  if (name.resource === "statefulsets.apps" && touches(...SCALE) && removedOrdinals(now, target).length > 0)
    return [pathOf("spec", "persistentVolumeClaimRetentionPolicy")];
  return [];
}

function exists({ backup, lookup }: Reversal, reference: unknown, namespace: string): boolean {
  const entry = lookup.findByKind(reference, namespace, textAt(reference, "name"), backup.summary.revision);
  const metadata = entry?.deletedAt === 0 ? backup.objects.readStored(entry.record).object?.metadata : undefined;
  return metadata?.uid === textAt(reference, "uid") && metadata.deletionTimestamp === undefined;
}

function ownerHazard(reversal: Reversal): Hazard | undefined {
  const owners = listAt(reversal.target, "metadata.ownerReferences");
  if (owners.length === 0 || owners.some((owner) => exists(reversal, owner, reversal.name.namespace))) return undefined;
  const names = someOf(owners.map((owner) => `${textAt(owner, "kind")} ${textAt(owner, "name")}`));
  return { path: OWNERS, text: `Its earlier owner is gone (${names}), so the garbage collector would delete it.` };
}

function volumeHazard(reversal: Reversal, path: FieldPath): Hazard | undefined {
  const { now, target } = reversal;
  const start = [CLAIM_REF, RECLAIM_POLICY].find((one) => startsWith(path, one));
  if (start === undefined) return undefined;
  const isInUse = (volume: KubeObject): boolean => {
    const claim = { ...(valueAt(volume, CLAIM_REF) as object), apiVersion: "v1", kind: "PersistentVolumeClaim" };
    return exists(reversal, claim, textAt(claim, "namespace"));
  };
  const uidIn = (volume: KubeObject): string => textAt(volume, "spec.claimRef.uid");
  if (valueAt(target, RECLAIM_POLICY) === "Delete" && uidIn(target) !== "" && !isInUse(target))
    return {
      path: start,
      text: "The volume would have the reclaim policy Delete and no claim, so Kubernetes would delete it with its data at once.",
    };
  if (start !== CLAIM_REF || !isInUse(now) || uidIn(now) === uidIn(target)) return undefined;
  const claim = `${textAt(now, "spec.claimRef.name")} in ${textAt(now, "spec.claimRef.namespace")}`;
  return { path: start, text: `The claim ${claim} uses the volume by now, and would lose it.` };
}

/** As a range, because replicas can be any number. @returns [] or the first and the last */
function removedOrdinals(now: KubeObject, target: KubeObject): number[] {
  const [[first, end], [keptFirst, keptEnd]] = [now, target].map((set) => {
    const start = numberAt(set, "spec.ordinals.start");
    return [start, start + numberAt(set, "spec.replicas", 1)];
  }) as [[number, number], [number, number]];
  if (first === end || (first >= keptFirst && end <= keptEnd)) return [];
  return [first < keptFirst ? first : Math.max(first, keptEnd), (end > keptEnd ? end : Math.min(end, keptFirst)) - 1];
}

function scalingHazard({ now, target }: Reversal, path: FieldPath): Hazard | undefined {
  const start = SCALE.find((one) => startsWith(path, one));
  const [first, last] = removedOrdinals(now, target);
  // The policy may be in conflict, so either version of it can be in effect afterward.
  const deletes = [now, target].some(
    (set) => at(set, "spec.persistentVolumeClaimRetentionPolicy.whenScaled") === "Delete",
  );
  if (start === undefined || first === undefined || !deletes || listAt(now, "spec.volumeClaimTemplates").length === 0)
    return undefined;
  const pods = first === last ? `Pod ${first}` : `Pods ${first} to ${last}`;
  return {
    path: start,
    text: `The StatefulSet has whenScaled: Delete, so Kubernetes would delete the claims of its ${pods}. A volume with the reclaim policy Delete then loses its data.`,
  };
}

function schemaHazard({ backup, name, now, target }: Reversal, path: FieldPath): Hazard | undefined {
  if (!startsWith(path, pathOf("spec", "versions"))) return undefined;
  if (valueAt(now, path) === undefined || (valueAt(target, path) ?? false) !== false) return undefined;
  if (path.length === 3 || (path.length === 4 && path[3] === "f:served"))
    return { path, text: "The API server would stop serving that version, and its clients would fail." };
  const dataPath = dataPathOf(path);
  if (dataPath === undefined) return undefined;
  const users = backup.objects.list(name.name).filter((entry) => hasValue(backup, entry, dataPath));
  const known = users.length > 0 ? `These have it: ${someOf(users.map(nameOf))}.` : "None has it in the history.";
  const field = pathText(dataPath.map((step) => (step === EACH ? "f:*" : step))) || "their fields";
  return { path, text: `The definition's objects would lose what its schema no longer has in ${field}. ${known}` };
}

const EACH = "*";
const OPENERS = new Set(pathOf("properties", "additionalProperties", "x-kubernetes-preserve-unknown-fields"));

/** @returns the field of the custom objects that this part of a schema keeps from being pruned, if it does that */
export function dataPathOf(path: FieldPath): FieldPath | undefined {
  const root = path.indexOf("f:openAPIV3Schema");
  if (root < 0) return undefined;
  const steps: string[] = [];
  for (let depth = root + 1; depth < path.length; depth++) {
    const step = path[depth]!;
    if (depth === path.length - 1) return OPENERS.has(step) ? steps : undefined;
    if (step === "f:properties") steps.push(path[++depth]!);
    else if (step === "f:items" || step === "f:additionalProperties") steps.push(EACH);
    else return undefined;
  }
  return steps;
}

export function hasValue({ objects }: Backup, { record }: ObjectEntry, dataPath: FieldPath): boolean {
  let values: unknown[] = [objects.readStored(record).object];
  for (const step of dataPath)
    values = values.flatMap((one) => (step === EACH ? Object.values(one ?? {}) : [childOf(one, step)]));
  return values.some((value) => value !== undefined);
}
