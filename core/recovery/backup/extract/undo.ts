/**
 * Takes an object that still exists back to its exported state. `kubectl apply` removes only what an earlier apply had
 * set, so it would keep the fields, keys and list items that an edit, a patch or server-side apply has added since.
 * Such a document has a JSON merge patch in a comment. The patch has the changed values too: it makes the whole change
 * in one update, because a mixture of both states may be invalid, and a Deployment would roll it out.
 */
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { at, isPlainObject, type JsonMap, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import { clean, remove } from "./clean.ts";
import { commentJson, fitsInComment } from "./comment.ts";
import { Notes, type Topic } from "./notes.ts";

const MARKER = "#undo ";

/** What the cluster assigns after an object's creation. It is immutable, or removing it would do harm. */
const ASSIGNED = new Map<string, readonly (readonly [holder: string, ...fields: string[]])[]>([
  ["services", [["spec", "clusterIP", "clusterIPs", "healthCheckNodePort"]]],
  ["persistentvolumes", [["spec", "claimRef", "persistentVolumeReclaimPolicy"]]],
  [
    "persistentvolumeclaims",
    [
      ["spec", "volumeName", "storageClassName"],
      [
        "metadata.annotations",
        "volume.kubernetes.io/storage-provisioner",
        "volume.beta.kubernetes.io/storage-provisioner",
      ],
    ],
  ],
  ["nodes", [["spec", "podCIDR", "podCIDRs", "providerID"]]],
  // Its lists have what admission injected, and nothing can be removed from them.
  ["pods", [["", "spec"]]],
]);

const UNDONE: Topic = (list) =>
  `These have gained fields or list items since, which kubectl apply alone would keep: ${list}. ` +
  `The command that reads the ${MARKER}comments removes them, but no finalizer.`;
const NOT_UNDONE: Topic = (list) =>
  `These have changed since, and could not be compared with their newest state: ${list}. ` +
  `kubectl apply may keep what was added to them, so check them afterward.`;

/**
 * It skips objects that the cluster lacks. printf is built into the shell, so no value is in a process's arguments.
 * @param file a shell word
 */
export function undoCommand(file: string): string {
  const object = '-n "$ns" "$type/$name"';
  return (
    `sed -n 's/^${MARKER}//p' ${file} | while IFS=/ read -r ns type name patch; do ` +
    `[ -z "$(kubectl get --ignore-not-found -o name ${object})" ] || ` +
    `printf %s "$patch" | kubectl patch --type=merge --patch-file /dev/stdin ${object}; done`
  );
}

/** @param cleaned the document's object @returns a line for `undoCommand`, or "" if applying is enough */
export function undoComment(objects: ObjectStore, entry: ObjectEntry, cleaned: KubeObject, notes: Notes): string {
  const newest = objects.entry(entry.key);
  if (newest?.deletedAt !== 0 || newest.record.revision === entry.record.revision) return "";
  const reading = objects.read(newest.record, cleaned.apiVersion);
  const [version, group] = cleaned.apiVersion.split("/").reverse();
  // A patch is valid only for the version of the API in which it was computed.
  const type = group === undefined ? entry.resource : `${entry.resource.split(".")[0]}.${version}.${group}`;
  const words = [entry.namespace, type, entry.name];
  if (
    reading.object === undefined ||
    reading.object.apiVersion !== cleaned.apiVersion ||
    reading.undecoded.some((field) => !/^status\b/.test(field)) ||
    type.startsWith("-") ||
    !words.every((word) => fitsInComment(word) && !word.includes("/"))
  ) {
    notes.about(NOT_UNDONE, nameOf(entry));
    return "";
  }
  clean(entry.resource, reading.object, new Notes());
  const [now, then] = [reading.object, structuredClone(cleaned)].map((one) => withoutAssigned(entry.resource, one));
  const { patch, removes } = mergePatch(now!, then!);
  if (!removes) return "";
  notes.about(UNDONE, nameOf(entry));
  return `${MARKER}${[...words, commentJson(patch)].join("/")}\n`;
}

/** Changes the object. Removing a finalizer would skip the cleanup that its controller has taken on since. */
function withoutAssigned(resource: string, object: KubeObject): KubeObject {
  remove(object.metadata, ["finalizers"]);
  for (const [holder, ...fields] of ASSIGNED.get(resource) ?? [])
    remove(holder === "" ? object : at(object, holder), fields);
  // A null in place of this map would also remove the annotations that were not compared.
  object.metadata.annotations ??= {};
  object.metadata.labels ??= {};
  return object;
}

/** RFC 7396. `removes`: it deletes a field or replaces a list, whose items kubectl apply might only merge. */
function mergePatch(from: JsonMap, to: JsonMap): { readonly patch: JsonMap; readonly removes: boolean } {
  const own = (map: JsonMap, field: string): unknown => (Object.hasOwn(map, field) ? map[field] : undefined) ?? null;
  const changes: [string, unknown][] = [];
  let removes = false;
  for (const field of new Set([...Object.keys(from), ...Object.keys(to)])) {
    const [old, wanted] = [own(from, field), own(to, field)];
    if (sameJson(old, wanted)) continue;
    const inner = isPlainObject(old) && isPlainObject(wanted) ? mergePatch(old, wanted) : undefined;
    changes.push([field, inner?.patch ?? wanted]);
    removes ||= inner?.removes ?? (wanted === null || Array.isArray(old));
  }
  return { patch: Object.fromEntries(changes), removes };
}
