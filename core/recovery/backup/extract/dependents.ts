/** Finds the objects that the selected ones own, which the garbage collector deletes with them. */
import { checkpoint, isUnknown, type Task } from "../../etcd-files/index.ts";
import { nameOf } from "../../findings/index.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { lastObject, lastState, revisionBefore } from "./deletion.ts";
import { leftOutByName } from "./left-out.ts";
import { checklist, type Notes, type Topic } from "./notes.ts";
import type { Candidate, Timeline } from "./timeline.ts";

const NOT_CHECKED: Topic = (list) => `Not checked whether the exported objects own the unreadable ${list}.`;
const UNKNOWN_OWNERS: Topic = (_, names) =>
  `Not checked whether the exported objects own these, whose value at that moment is unknown: ${checklist(names)}.`;
const UNKNOWN_DEPENDENTS: Topic = (list) => `Not checked what these own, because they cannot be read: ${list}.`;

/**
 * @param resources those that are searched
 * @returns direct and indirect dependents, each as it was before the deletion of its owner began
 */
export async function dependentsOf(
  timeline: Timeline,
  owners: readonly Candidate[],
  resources: readonly string[],
  notes: Notes,
  task: Task,
): Promise<Candidate[]> {
  if (owners.length === 0) return [];
  const { backup } = timeline;
  const namespaces = new Set(owners.map(({ entry }) => entry.namespace));
  const entries = resources
    .flatMap((resource) => backup.objects.list(resource, { revision: timeline.revision, show: "all" }))
    .filter((entry) => (namespaces.has("") || namespaces.has(entry.namespace)) && leftOutByName(entry) === undefined);
  const owned = await keysByOwner(timeline, entries, notes, task);
  const found = new Map(owners.map((owner) => [owner.entry.key, owner]));
  let done = 0;
  // The loop also visits what it adds.
  for (const owner of found.values()) {
    await checkpoint(task, "decoding", done++, found.size);
    const state = lastState(backup, owner.entry.key, owner.revision)!;
    const revision = state.began > 0 ? revisionBefore(backup, state) : owner.revision;
    const { object } = backup.objects.readStored(state.entry.record);
    if (object === undefined && owned.size > 0)
      notes.within(owner.entry.namespace).about(UNKNOWN_DEPENDENTS, nameOf(owner.entry));
    for (const key of owned.get(textAt(object, "metadata.uid")) ?? []) {
      const entry = backup.objects.entry(key, revision);
      if (entry?.deletedAt === 0 && !found.has(key)) found.set(key, { entry, revision, named: false });
    }
  }
  return [...found.values()].slice(owners.length);
}

/** By the owner's UID. */
async function keysByOwner(
  { backup, revision }: Timeline,
  entries: readonly ObjectEntry[],
  notes: Notes,
  task: Task,
): Promise<Map<string, string[]>> {
  const owned = new Map<string, string[]>();
  for (const [index, entry] of entries.entries()) {
    const { key, resource, namespace } = entry;
    await checkpoint(task, "decoding", index, entries.length);
    const object = lastObject(backup, key, revision);
    if (object === undefined && isUnknown(lastState(backup, key, revision)!.entry.record))
      notes.within(namespace).about(UNKNOWN_OWNERS, nameOf(entry));
    else if (object === undefined) notes.about(NOT_CHECKED, resource);
    for (const owner of listAt(object, "metadata.ownerReferences")) {
      const uid = textAt(owner, "uid");
      if (uid !== "" && owned.get(uid)?.push(key) === undefined) owned.set(uid, [key]);
    }
  }
  return owned;
}
