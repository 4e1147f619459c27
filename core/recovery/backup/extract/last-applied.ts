/**
 * `kubectl apply` records the whole exported object as the last applied manifest. The team's next apply would then remove
 * every field that its own manifest lacks, such as an autoscaler's replicas. So each document has a patch in a comment,
 * which gives the annotation the value of the exported moment, or removes it.
 */
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { LAST_APPLIED } from "./clean.ts";
import { commentTarget, patchComment, patchLoop } from "./comment.ts";
import type { Notes, Topic } from "./notes.ts";

const MARKER = "#last-applied ";

const NOT_RESTORED: Topic = (list) =>
  `These keep the whole export as their last-applied-configuration, so their next kubectl apply removes the fields that its manifest lacks: ${list}.`;

export function lastAppliedCommand(): string {
  return patchLoop(MARKER, "", "--field-manager=kubectl-client-side-apply ");
}

/** Call it before the object is cleaned. @returns a line for `lastAppliedCommand`, or "" */
export function lastAppliedComment(entry: ObjectEntry, { apiVersion, metadata }: KubeObject, notes: Notes): string {
  const target = commentTarget(entry, apiVersion);
  if (target === undefined) notes.about(NOT_RESTORED, nameOf(entry));
  const annotations = { [LAST_APPLIED]: metadata.annotations?.[LAST_APPLIED] ?? null };
  return target === undefined ? "" : patchComment(MARKER, target, { metadata: { annotations } });
}
