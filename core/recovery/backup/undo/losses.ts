/** What Kubernetes deletes together with an object. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { nameOf } from "../../findings/index.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { dependentsOf } from "../extract/dependents.ts";
import { leftOutByName } from "../extract/left-out.ts";
import { someOf } from "../extract/notes.ts";
import { Timeline } from "../extract/timeline.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import type { Draft } from "./draft.ts";

export const isContainer = ({ resource }: BackupObjectName): boolean =>
  resource === "namespaces" || resource === DEFINITIONS;

/** The objects in a namespace, those of a definition, and those that any object owns, as they were at a revision. */
export async function heldBy(name: BackupObjectName, revision: number, draft: Draft): Promise<ObjectEntry[]> {
  const { backup, notes, request } = draft;
  const { objects } = backup;
  const resources = objects.storedResources.filter((resource) => resource !== "");
  if (name.resource === "namespaces")
    return resources
      .flatMap((resource) => objects.list(resource, { namespace: name.name, revision }))
      .filter((entry) => leftOutByName(entry) === undefined);
  const contents = name.resource === DEFINITIONS ? objects.list(name.name, { revision }) : [];
  const owners = [objects.entry(name.key, revision)!, ...contents].map((entry) => ({ entry, revision, named: false }));
  const owned = await dependentsOf(new Timeline(backup, revision), owners, resources, notes, request);
  return [...contents, ...owned.map(({ entry }) => entry)];
}

/** For an object that exists at the end of the history. */
export async function lossesOf(
  name: BackupObjectName,
  draft: Draft,
): Promise<{ readonly sentences: string[]; readonly canLoseData: boolean }> {
  const { objects, summary } = draft.backup;
  const held = await heldBy(name, summary.revision, draft);
  const all = [objects.entry(name.key)!, ...held];
  const volumes = all.flatMap((entry) => volumeSentence(entry, draft) ?? []);
  // A StatefulSet's policy also covers the claims that it creates after the copy.
  const deletesClaims = all.some(({ resource, record }) => {
    const set = resource === "statefulsets.apps" ? objects.readStored(record).object : undefined;
    const policy = textAt(set, "spec.persistentVolumeClaimRetentionPolicy.whenDeleted");
    return policy === "Delete" && listAt(set, "spec.volumeClaimTemplates").length > 0;
  });
  const sentences = [
    ...(held.length > 0 ? [`Kubernetes deletes these with it: ${someOf(held.map(nameOf))}.`] : []),
    ...(isContainer(name)
      ? ["Whatever was added to it after the copy goes too, and the script cannot check that."]
      : []),
    ...(deletesClaims ? ["A StatefulSet with whenDeleted: Delete takes all its claims along."] : []),
    ...volumes,
  ];
  return { sentences, canLoseData: isContainer(name) || deletesClaims || volumes.length > 0 };
}

function volumeSentence({ resource, name, record }: ObjectEntry, { backup, lookup }: Draft): string | undefined {
  if (resource !== "persistentvolumes" && resource !== "persistentvolumeclaims") return undefined;
  const { object } = backup.objects.readStored(record);
  const volume = resource === "persistentvolumes" ? name : textAt(object, "spec.volumeName");
  if (volume === "") return `The claim ${name} has no volume in the copy.`;
  const entry = lookup.find("persistentvolumes", "", volume, backup.summary.revision);
  const policy = textAt(entry && backup.objects.readStored(entry.record).object, "spec.persistentVolumeReclaimPolicy");
  return policy === "Retain"
    ? `The volume ${volume} has the reclaim policy Retain in the copy, so its data stays unless that has changed.`
    : `The data of the volume ${volume} is deleted, because its reclaim policy is ${policy || "not known to be Retain"}.`;
}
