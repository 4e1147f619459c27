/** Notes on what happens after the script has run, and warnings about what no undo brings back. */
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { listAt, numberAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { HISTORY } from "../advice.ts";
import { lastState } from "../extract/deletion.ts";
import { someOf, type Topic } from "../extract/notes.ts";
import { dataPathOf, hasValue, RECLAIM_POLICY } from "../fields/hazards.ts";
import { pathOf, startsWith, valueAt } from "../fields/path.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { managersOf } from "./appliers.ts";
import { type Draft, subjectOf } from "./draft.ts";
import type { FinalUpdate, Outcome } from "./outcome.ts";

const WORKLOADS = new Set(["deployments.apps", "statefulsets.apps", "daemonsets.apps"]);

const ROLLS_OUT: Topic = (list) => `These replace their Pods, as their update strategy says: ${list}.`;
const SCALES_DOWN: Topic = (list) => `These are scaled down, so some of their Pods are deleted: ${list}.`;
const DELETES_LATER: Topic = (list) =>
  `These volumes get the reclaim policy Delete back, so deleting their claims will delete their data: ${list}.`;
const NEW_UIDS: Topic = (list) =>
  `These get new UIDs, so the tokens of the deleted service accounts stay invalid: ${list}.`;
const STARTS_OVER: Topic = (list) => `These Jobs start from the beginning: ${list}.`;
const NO_STATUS: Topic = (list) => `These come back without their status, which their operator must rebuild: ${list}.`;
const HELM: Topic = (list) =>
  `Helm manages objects of this plan (${list}). If the chart or its values have the change, correct them too.`;
const GITOPS =
  (tool: string): Topic =>
  (list) =>
    `${tool} manages objects of this plan (${list}). Correct their source too, or ${tool} can make the change again.`;
const [ARGO, FLUX] = [GITOPS("Argo CD"), GITOPS("Flux")];

/** @param since the revision of the object's first selected change */
export function noteConsequences(outcome: Outcome, since: number, draft: Draft): void {
  const { name } = outcome;
  if (outcome.action === "release") return;
  const notes = draft.notes.within(name.namespace);
  noteSource(outcome.action === "delete" ? outcome.now : outcome.target, draft);
  if (outcome.action === "create" && outcome.isDependency !== true) {
    const isCustom = draft.backup.objects.resource(name.resource)?.origin !== "built-in";
    if (name.resource === "serviceaccounts") notes.about(NEW_UIDS, nameOf(name));
    if (name.resource === "jobs.batch") notes.about(STARTS_OVER, name.name);
    if (isCustom && Object.keys(outcome.target["status"] ?? {}).length > 0) notes.about(NO_STATUS, nameOf(name));
  }
  if (outcome.action !== "revert") return;
  const { now, target, fields } = outcome;
  const touches = (...names: string[]): boolean => fields.some(({ path }) => startsWith(path, pathOf(...names)));
  const [replicas, wanted] = [now, target].map((object) => numberAt(object, "spec.replicas")) as [number, number];
  if (WORKLOADS.has(name.resource) && touches("spec", "template")) notes.about(ROLLS_OUT, nameOf(name));
  if (WORKLOADS.has(name.resource) && wanted < replicas) notes.about(SCALES_DOWN, nameOf(name));
  if (valueAt(target, RECLAIM_POLICY) === "Delete" && valueAt(now, RECLAIM_POLICY) !== "Delete")
    notes.about(DELETES_LATER, name.name);
  if (name.resource === "statefulsets.apps" && wanted > replicas) warnOfLostClaims(outcome, since, draft);
  if (name.resource === DEFINITIONS) warnOfPrunedFields(outcome, since, draft);
}

/** By the labels, annotations and field managers that these tools set. */
function noteSource(object: KubeObject, { notes }: Draft): void {
  const marks: Readonly<Record<string, string | undefined>> = {
    ...object.metadata.labels,
    ...object.metadata.annotations,
  };
  const flux = ["kustomize", "helm"].map((kind) => marks[`${kind}.toolkit.fluxcd.io/name`]).find(Boolean);
  const application = marks["argocd.argoproj.io/tracking-id"]?.split(":")[0] ?? marks["argocd.argoproj.io/instance"];
  const isOfArgo = managersOf(object).some(({ manager }) => manager === "argocd-controller");
  const release = marks["meta.helm.sh/release-name"];
  if (flux !== undefined) notes.about(FLUX, flux);
  else if (application !== undefined || isOfArgo) notes.about(ARGO, application ?? String(object.metadata.name));
  else if (release !== undefined)
    notes.within(marks["meta.helm.sh/release-namespace"] ?? "").about(HELM, `release ${release}`);
}

function warnOfLostClaims({ name, now }: FinalUpdate, since: number, draft: Draft): void {
  const { backup, request } = draft;
  const stems = listAt(now, "spec.volumeClaimTemplates").map((one) => `${textAt(one, "metadata.name")}-${name.name}-`);
  const lost = backup.objects
    .list("persistentvolumeclaims", { namespace: name.namespace, revision: since - 1 })
    .filter((claim) => stems.includes(claim.name.replace(/\d{1,9}$/, "")))
    .map(({ key }) => lastState(backup, key, backup.summary.revision)!)
    .filter(({ entry, began }) => began > 0 && !request.changes.some(({ key }) => key === entry.key));
  if (lost.length === 0) return;
  draft.warnings.add(
    `These claims of ${subjectOf(name)} were deleted after it was scaled down, and it will create empty ones: ` +
      `${someOf(lost.map(({ entry }) => entry.name))}. If their volumes were retained, undo their deletions too: ` +
      `${draft.adviseAdding(lost.map(({ began }) => began))}.`,
  );
}

/** While a schema lacks a field, any write of an object removes that field for good. */
function warnOfPrunedFields({ name, now, fields }: FinalUpdate, since: number, { backup, warnings }: Draft): void {
  const paths = fields.flatMap(({ path }) => (valueAt(now, path) === undefined ? [dataPathOf(path) ?? []] : []));
  const pruned = backup.objects.list(name.name, { revision: since - 1 }).filter((entry) => {
    const newest = backup.objects.entry(entry.key)!;
    return (
      newest.deletedAt === 0 && paths.some((path) => hasValue(backup, entry, path) && !hasValue(backup, newest, path))
    );
  });
  if (paths.some(({ length }) => length > 0))
    warnings.add(
      `An object of ${name.name} that was written while the definition lacked a field has lost that field. ` +
        (pruned.length === 0
          ? "The copy has no such object, but there may be one by now."
          : `In the copy, these have: ${someOf(pruned.map(subjectOf))}. ${backup.worded(HISTORY)} shows their earlier values.`),
    );
}
