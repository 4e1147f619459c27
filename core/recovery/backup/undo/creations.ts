/** Adds what the objects that are created again need: their namespace, their definition, and a claim's volume. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { at, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { clean, remove } from "../extract/clean.ts";
import { type LastState, lastState } from "../extract/deletion.ts";
import { Notes } from "../extract/notes.ts";
import { claimOf } from "../extract/volumes.ts";
import { readToApply } from "../fields/versions.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { schemaOf } from "../../../kubernetes/schema/schema.ts";
import { type Draft, subjectOf } from "./draft.ts";
import type { Creation, Proposal } from "./outcome.ts";

export function withDependencies(proposals: readonly Proposal[], draft: Draft): Proposal[] {
  const planned = new Set(proposals.map(({ name }) => name.key));
  const all = proposals.flatMap((proposal) => (proposal.action === "create" ? completed(proposal, draft) : [proposal]));
  // A dependency is added once, and not if the plan has that object anyway.
  return all.filter(({ name }, index) => {
    const one = all[index]!;
    const isAdded = one.action === "release" || (one.action === "create" && one.isDependency === true);
    return !isAdded || name.resource === "serviceaccounts" || (!planned.has(name.key) && planned.add(name.key));
  });
}

function completed(creation: Creation, draft: Draft): Proposal[] {
  const { name, target } = creation;
  if (name.resource === "persistentvolumes" && wasReclaimed(target)) {
    draft.leaveAlone(name, "gone with its data, because its reclaim policy was Delete");
    return [];
  }
  const containers = containersOf(name, draft);
  if (containers === undefined) return [];
  if (name.resource === "persistentvolumeclaims") return [...containers, ...withVolume(creation, draft)];
  if (name.resource === "serviceaccounts" && name.name === "default")
    return [...containers, ...defaultAccount(creation)];
  return [...containers, creation];
}

function newestState(resource: string, name: string, { backup, lookup }: Draft): LastState | undefined {
  const { revision } = backup.summary;
  const entry = lookup.find(resource, "", name, revision);
  return entry && lastState(backup, entry.key, revision);
}

/** @returns the deleted namespace and definition; undefined if the object stays deleted because of them */
function containersOf(name: BackupObjectName, draft: Draft): Creation[] | undefined {
  const { backup, request } = draft;
  const deleted = lastState(backup, name.key, backup.summary.revision)!.began || Infinity;
  const creations: Creation[] = [];
  for (const state of [
    newestState("namespaces", name.namespace, draft),
    newestState(DEFINITIONS, name.resource, draft),
  ]) {
    if (state === undefined || state.began === 0) continue;
    const { entry, began } = state;
    const isUndone = request.changes.some(({ key, revision }) => key === entry.key && revision === began);
    const reason = `It needs ${subjectOf(entry)}, which was deleted later, at ${draft.writeText(entry.key, began)}.`;
    if (began > deleted && !isUndone && !draft.offer(name, { kind: "conflict", field: "", reason })) return undefined;
    const { object } = readToApply(backup.objects, entry.record);
    if (object !== undefined) creations.push({ action: "create", name: entry, target: object, isDependency: true });
  }
  return creations;
}

/** Kubernetes deletes the storage before it deletes such a volume's object. */
function wasReclaimed(volume: KubeObject): boolean {
  const isReleased = ["Released", "Failed"].includes(textAt(volume, "status.phase"));
  return isReleased && textAt(volume, "spec.persistentVolumeReclaimPolicy") === "Delete";
}

function withVolume(claim: Creation, draft: Draft): Proposal[] {
  const { name, target } = claim;
  const { objects } = draft.backup;
  const volumeName = textAt(target, "spec.volumeName");
  if (volumeName === "") return [claim];
  const state = newestState("persistentvolumes", volumeName, draft);
  const volume = state && objects.read(state.entry.record).object;
  const subject = `The volume ${volumeName} of ${subjectOf(name)}`;
  if (state === undefined || volume === undefined) {
    draft.warnings.add(`${subject} is not in the history, or cannot be read. Without it, the claim stays Pending.`);
    return [claim];
  }
  const holder = claimOf(volume);
  if (holder !== "/" && holder !== `${name.namespace}/${name.name}`) {
    draft.leaveAlone(name, `not created again, because its volume ${volumeName} belongs to the claim ${holder} by now`);
    return [];
  }
  const { entry } = state;
  const deletesData = textAt(volume, "spec.persistentVolumeReclaimPolicy") === "Delete";
  if (entry.deletedAt > 0 && deletesData) {
    draft.warnings.add(
      `${subject} was deleted with the reclaim policy Delete, so its data is probably lost. The claim is created ` +
        "again without it, and gets an empty volume. If your storage system still has the data, " +
        draft.backup.worded({ cli: "use backup extract instead.", ui: "export the claim instead." }),
    );
    remove(target["spec"], ["volumeName"]);
    return [claim];
  }
  if (deletesData)
    draft.warnings.add(
      `${subject} has the reclaim policy Delete, so Kubernetes is deleting its data or has done so since the copy.`,
    );
  if (state.began > 0) return [{ action: "create", name: entry, target: volume, isDependency: true }, claim];
  return at(volume, "spec.claimRef.uid") === undefined
    ? [claim]
    : [{ action: "release", name: entry, now: volume }, claim];
}

/** The cluster creates an empty one in every new namespace, and usually does so first. */
function defaultAccount({ name, target: stored }: Creation): Proposal[] {
  const target = structuredClone(stored);
  clean(name.resource, target, new Notes());
  const { apiVersion, kind } = target;
  const now = { apiVersion, kind, metadata: { name: name.name, namespace: name.namespace } };
  const schema = schemaOf(apiVersion, kind)!;
  return [
    { action: "create", name, target: now, isDependency: true },
    { action: "revert", name, now, target, schema, reverts: [] },
  ];
}
