/**
 * Gives the fields of a recovered object back to their managers. Whoever creates an object owns all its fields, so the
 * next server-side apply, such as Helm 4's upgrade, would conflict with kubectl. Applying as Helm is no solution: its
 * upgrade would then remove what others had set, such as a claim's volume, an autoscaler's replicas or a generated
 * password. The API server accepts managedFields only in an update, so each document has that patch in a comment.
 */
import { quote } from "../../../base/text/shell-quote.ts";
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { at, listAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { LAST_APPLIED } from "./clean.ts";
import { commentJson, FILE, fitsInComment } from "./comment.ts";
import type { Notes, Topic } from "./notes.ts";

/** Without a space after the #, so that no note at the top of a saved file can begin with it. */
const MARKER = "#field-managers ";
/** GNU xargs accepts a command of 128 KiB. */
const LINE_BYTES_MAX = 120_000;

const RESTORED: Topic = (list) =>
  `Helm or server-side apply manages these: ${list}. The command that reads the ${MARKER}comments gives their ` +
  `fields back to those managers. Without it, the next server-side apply, such as an upgrade with Helm 4, has conflicts.`;
const NOT_RESTORED: Topic = (list) =>
  `The field managers of these do not fit on a command line, so their next server-side apply may conflict: ${list}.`;

export function fieldManagersCommand(): string {
  return `sed -n 's/^${MARKER}//p' ${FILE} | xargs -r -L 1 kubectl patch --type=merge`;
}

/** @returns undefined if no later apply depends on them */
export function managersToRestore({ metadata }: KubeObject): readonly unknown[] | undefined {
  const managedFields = listAt(metadata, "managedFields").filter((one) => at(one, "subresource") !== "status");
  // Helm 3 does not apply on the server, but Helm 4 takes over its fields when a release changes to that.
  const isOfRelease = metadata.annotations?.["meta.helm.sh/release-name"] !== undefined;
  return managedFields.some((one) => isOfRelease || at(one, "operation") === "Apply") ? managedFields : undefined;
}

/** Call it before the object is cleaned. @returns a line of arguments for xargs, or "" */
export function fieldManagersComment(entry: BackupObjectName, object: KubeObject, notes: Notes): string {
  const { metadata } = object;
  const managedFields = managersToRestore(object);
  if (managedFields === undefined) return "";
  const annotations = metadata.annotations?.[LAST_APPLIED] === undefined && { annotations: { [LAST_APPLIED]: null } };
  const patch = commentJson({ metadata: { ...annotations, managedFields } });
  const namespace = entry.namespace === "" ? [] : [`--namespace=${entry.namespace}`];
  const line = [...namespace, "-p", patch, "--", nameOf(entry)].map(quote).join(" ");
  const fits = line.length <= LINE_BYTES_MAX && fitsInComment(line);
  notes.about(fits ? RESTORED : NOT_RESTORED, nameOf(entry));
  return fits ? `${MARKER}${line}\n` : "";
}
