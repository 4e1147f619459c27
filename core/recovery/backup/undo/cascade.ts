/** Finds what a deletion took along, and which deleted objects a controller creates again by itself. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { lastState } from "../extract/deletion.ts";
import { leftOutByName, LeftOutRules } from "../extract/left-out.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import type { Draft } from "./draft.ts";
import { heldBy, isContainer } from "./losses.ts";

export interface Taken {
  readonly entry: ObjectEntry;
  /** the revision at which its own deletion began; undefined if the history ends before that */
  readonly began: number | undefined;
}

/** It reads the state before the deletion, because a copy can be made while a deletion is still under way. */
export async function takenBy(name: BackupObjectName, revision: number, draft: Draft): Promise<Taken[]> {
  const { objects } = draft.backup;
  const held = await heldBy(name, revision - 1, draft);
  const uidOf = ({ record }: ObjectEntry): string => textAt(objects.readStored(record).object, "metadata.uid");
  const gone = new Set([uidOf(objects.entry(name.key, revision - 1)!)]);
  // Owners come before what they own.
  const owned = held.flatMap((entry) => {
    const state = lastState(draft.backup, entry.key, endOf(entry, draft))!;
    if (state.began > 0 && state.began < revision) return [];
    const { object } = objects.readStored(state.entry.record);
    const owners = listAt(object, "metadata.ownerReferences").map((owner) => textAt(owner, "uid"));
    const isInside = isContainer(name) && (name.resource === "namespaces" || entry.resource === name.name);
    // An orphan has lost its owner reference, and an object with another owner has survived.
    const wasOwned =
      owners.length > 0 &&
      (state.began > 0 ? owners.some((uid) => gone.has(uid)) : owners.every((uid) => gone.has(uid)));
    if (!isInside && !wasOwned && object !== undefined) return [];
    gone.add(uidOf(entry));
    return { entry, began: state.began || undefined };
  });
  const companions = companionsOf(name, revision - 1, draft).map((entry) => ({
    entry,
    began: lastState(draft.backup, entry.key, endOf(entry, draft))!.began || undefined,
  }));
  return [...owned, ...companions];
}

/** Kubernetes deletes these with a Service or a ServiceAccount, although they have no owner reference. */
function companionsOf(
  { resource, namespace, name }: BackupObjectName,
  revision: number,
  { backup }: Draft,
): ObjectEntry[] {
  const { objects } = backup;
  if (resource === "services") return objects.list("endpoints", { namespace, name, revision });
  if (resource !== "serviceaccounts") return [];
  return objects.list("secrets", { namespace, revision }).filter(({ record }) => {
    const { object } = objects.readStored(record);
    const account = object?.metadata.annotations?.["kubernetes.io/service-account.name"];
    return object?.["type"] === "kubernetes.io/service-account-token" && account === name;
  });
}

/** The revision that deleted this object's key, or else the newest. */
function endOf({ key, record }: ObjectEntry, { backup }: Draft): number {
  let end = backup.summary.revision;
  for (const later of backup.database.records.history(key)) {
    if (later.revision <= record.revision) break;
    if (later.deleted) end = later.revision;
  }
  return end;
}

/** @param revision at which the object existed @returns why it is not created again, if it is not */
export function whyLeftToCluster(key: string, revision: number, { backup, lookup }: Draft): string | undefined {
  const entry = backup.objects.entry(key, revision);
  if (entry === undefined) return undefined;
  const { object } = backup.objects.readStored(entry.record);
  const rules = new LeftOutRules(backup.objects, lookup, false);
  return leftOutByName(entry) ?? (object && rules.reason({ entry, revision, named: false }, object));
}
