/** Notes on what can make `kubectl apply` fail, or the applied objects behave differently than before. */
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { jsonText } from "../../../kubernetes/schema/json-text.ts";
import { at, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { atRevision, type Worded } from "../advice.ts";
import type { Backup } from "../backup.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { LAST_APPLIED } from "./clean.ts";
import { beforeUninstallMark, recordsAmong, statusOf } from "./helm-records.ts";
import { controllerOf, hasFinished } from "./left-out.ts";
import { type Notes, type Topic } from "./notes.ts";

/** The API server's limit for all annotations of an object. */
const ANNOTATION_BYTES_MAX = 256 * 1024;

const DEFAULT_ACCOUNT: Topic = () =>
  "The cluster creates the default ServiceAccount too. If kubectl reports that it already exists, apply again.";
export const TOO_LARGE: Topic = (list) =>
  `The file needs "kubectl apply --server-side", because these are too large for the annotation that plain apply adds: ${list}.`;
const SECRETS: Topic = () => "The YAML contains the values of Secrets. Keep it private.";
const OWNED_SECRETS: Topic = (list) =>
  `These Secrets belong to a controller, and are exported because it might generate other values: ${list}.`;
const RUNS_AGAIN: Topic = (list) => `These had finished, and run again when they are applied: ${list}.`;
const STARTS_OVER: Topic = (list) => `These Jobs had not finished, and start from the beginning: ${list}.`;
const KEEPS_UNKNOWN: Topic = (list) =>
  `These definitions have "preserveUnknownFields: true", with which a cluster updates but no longer creates one: ` +
  `${list}. If it is rejected, install the current definition from its operator instead.`;
const PRERELEASE: Topic = (list) => `The cluster must still serve these alpha or beta APIs: ${list}.`;
const NO_OWNERS: Topic = (list) =>
  `Owner references are removed, because an object whose owner has another UID is deleted at once: ${list}. ` +
  `Check that their owners adopt them.`;
const NO_STATUS: Topic = (list) =>
  `The status of these custom objects is not exported, so their operator must be able to rebuild it: ${list}.`;
const NEW_NODE: Topic = (list) => `These Pods are scheduled again, and may get another node and IP address: ${list}.`;
const MARKED_RELEASE: Topic = (list) =>
  `These Helm releases are exported in a state in which Helm does not upgrade them: ${list}.`;
const FURTHER_BACK = "A copy of a member's data directory reaches further back than a snapshot";
const UNSETTLED_RELEASE: Worded<Topic> = {
  cli: (list, subjects) =>
    `${MARKED_RELEASE(list, subjects)} Use an earlier --revision or --at. ${FURTHER_BACK}, and "quorum-lab backup history" shows how far.`,
  ui: (list, subjects) =>
    `${MARKED_RELEASE(list, subjects)} Enter an earlier revision under "At revision". ${FURTHER_BACK}, and its History tab shows how far.`,
};

/** Call it before the object is cleaned. */
export function noteCautions(entry: ObjectEntry, object: KubeObject, isBuiltIn: boolean, notes: Notes): void {
  const { resource, name } = entry;
  if (resource === "secrets") notes.about(SECRETS, name);
  if (resource === "secrets" && controllerOf(object) !== undefined) notes.about(OWNED_SECRETS, name);
  if (resource === "serviceaccounts" && name === "default") notes.about(DEFAULT_ACCOUNT, name);
  if (resource === DEFINITIONS && at(object, "spec.preserveUnknownFields") === true) notes.about(KEEPS_UNKNOWN, name);
  if (isBuiltIn && /\d(alpha|beta)\d/.test(object.apiVersion)) notes.about(PRERELEASE, object.apiVersion);
  if (hasFinished(resource, object)) notes.about(RUNS_AGAIN, nameOf(entry));
  else if (resource === "jobs.batch") notes.about(STARTS_OVER, name);
  if (resource === "pods" && textAt(object, "spec.nodeName") !== "")
    notes.about(NEW_NODE, `${name} (was on ${textAt(object, "spec.nodeName")})`);
  if (listAt(object, "metadata.ownerReferences").length > 0) notes.about(NO_OWNERS, nameOf(entry));
  if (!isBuiltIn && Object.keys(object["status"] ?? {}).length > 0) notes.about(NO_STATUS, nameOf(entry));
}

/** Helm looks only at the newest record of a release (pkg/action/upgrade.go, prepareUpgrade). */
export function noteReleases(backup: Backup, exported: readonly ObjectEntry[], notes: Notes): void {
  const newest = new Map(recordsAmong(exported).map((record) => [`${record.namespace}/${record.release}`, record]));
  for (const record of newest.values()) {
    const status = statusOf(backup.objects, record);
    const earlier = beforeUninstallMark(backup, record);
    if (earlier !== undefined)
      notes
        .within(record.namespace)
        .about(
          MARKED_RELEASE,
          `${record.release} (${status}; ${backup.worded(atRevision(earlier))} exports it as it was before)`,
        );
    else if (/^(pending-|uninstall)/.test(status))
      notes.within(record.namespace).about(backup.worded(UNSETTLED_RELEASE), `${record.release} (${status})`);
  }
}

/** Plain `kubectl apply` stores the whole object in an annotation, as JSON in which Go escapes <, > and &. */
export function isTooLargeToAnnotate(cleaned: KubeObject): boolean {
  const applied = jsonText(cleaned).replace(/[<>&]/g, "\\u0000");
  const annotations = Object.entries(cleaned.metadata.annotations ?? {}).flat();
  const overhead = `${LAST_APPLIED}"annotations":{},\n`.length;
  const bytes = Buffer.byteLength(applied + annotations.filter((text) => typeof text === "string").join(""));
  return bytes + overhead > ANNOTATION_BYTES_MAX;
}
