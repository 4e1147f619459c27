/**
 * Takes an object that still exists back to its exported state. `kubectl apply` removes only what an earlier apply had
 * set, so it would keep the fields, keys and list items that an edit, a patch or server-side apply has added since.
 * Such a document has a JSON merge patch in a comment. The patch has the changed values too: it makes the whole change
 * in one update, because a mixture of both states may be invalid, and a Deployment would roll it out.
 */
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { isPlainObject, type JsonMap, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import { clean, withoutAssigned } from "./clean.ts";
import { commentTarget, OBJECT_IN_LOOP, patchComment, patchLoop } from "./comment.ts";
import { Notes, type Topic } from "./notes.ts";

const MARKER = "#undo ";

const UNDONE: Topic = (list) =>
  `These have gained fields or list items since, which kubectl apply alone would keep: ${list}. ` +
  `The command that reads the ${MARKER}comments removes them, but no finalizer.`;
const NOT_UNDONE: Topic = (list) =>
  `These have changed since, and could not be compared with their newest state: ${list}. ` +
  `kubectl apply may keep what was added to them, so check them afterward.`;

/** It skips objects that the cluster lacks. */
export function undoCommand(): string {
  return patchLoop(MARKER, `[ -z "$(kubectl get --ignore-not-found -o name ${OBJECT_IN_LOOP})" ] || `);
}

/** @param cleaned the document's object @returns a line for `undoCommand`, or "" if applying is enough */
export function undoComment(objects: ObjectStore, entry: ObjectEntry, cleaned: KubeObject, notes: Notes): string {
  const newest = objects.entry(entry.key);
  if (newest?.deletedAt !== 0 || newest.record.revision === entry.record.revision) return "";
  const reading = objects.read(newest.record, cleaned.apiVersion);
  const target = commentTarget(entry, cleaned.apiVersion);
  if (
    reading.object === undefined ||
    reading.object.apiVersion !== cleaned.apiVersion ||
    reading.undecoded.some((field) => !/^status\b/.test(field)) ||
    target === undefined
  ) {
    notes.about(NOT_UNDONE, nameOf(entry));
    return "";
  }
  clean(entry.resource, reading.object, new Notes());
  const [now, then] = [reading.object, structuredClone(cleaned)].map((one) => withoutAssigned(entry.resource, one));
  const { patch, removes } = mergePatch(now!, then!);
  if (!removes) return "";
  notes.about(UNDONE, nameOf(entry));
  return patchComment(MARKER, target, patch);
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
