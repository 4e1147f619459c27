/** Writes the steps of an undo script for Kubernetes, and those that take the undo back. */
import { plainLine } from "../../../base/text/plain-line.ts";
import { quote } from "../../../base/text/shell-quote.ts";
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { TakesBack } from "../../../contract/backups/undo.ts";
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { jsonText } from "../../../kubernetes/schema/json-text.ts";
import { at, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { typeIn } from "../extract/comment.ts";
import { noteLoadBalancer, settleAddresses } from "../extract/addresses.ts";
import { clean, LAST_APPLIED, remove } from "../extract/clean.ts";
import { managersToRestore } from "../extract/field-managers.ts";
import { Notes, someOf } from "../extract/notes.ts";
import { fieldText, readField } from "../fields/compare.ts";
import { pathOf, valueAt } from "../fields/path.ts";
import { contentOf } from "../fields/versions.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { isInLastApplied, LAST_APPLIED_FIELD } from "./appliers.ts";
import { type Draft, subjectOf } from "./draft.ts";
import { witnessesOf } from "./identity.ts";
import { guardedPatch, type Operation, pointerOf, testOf } from "./json-patch.ts";
import { isContainer } from "./losses.ts";
import type { Creation, FinalUpdate, Outcome } from "./outcome.ts";
import { appliersAre, handOver } from "./ownership.ts";
import { SCRIPT_FUNCTIONS } from "./script-functions.ts";
import { scriptHeader } from "./script-header.ts";

export function kubectlScript(outcomes: readonly Outcome[], draft: Draft): string {
  const creations = outcomes.filter((one) => one.action === "create");
  const uids = new Set(creations.map(({ target }) => target.metadata.uid));
  const forward = outcomes.flatMap((outcome) => guarded(outcome, stepLines(outcome, draft), outcomes));
  const witnesses = witnessesOf(outcomes, draft).flatMap(({ name, object }) => [
    name.namespace,
    typeAndName(name, object.apiVersion),
    String(object.metadata.uid),
  ]);
  return [
    scriptHeader(draft, "Nothing that has changed since the copy is overwritten."),
    SCRIPT_FUNCTIONS,
    call("cluster", ...witnesses),
    "# Preferences, such as an interactive deletion, would change the steps. Their policy for plugins has applied above.",
    "export KUBERC=off",
    "",
    'if [ -z "$back" ]; then',
    ...creations.flatMap((creation) => rescueLines(creation, uids)),
    ...forward,
    ...creations.flatMap((creation) => ownerLines(creation, draft)),
    "else",
    ":",
    ...outcomes.toReversed().flatMap(takeBackLines),
    "fi",
    "finish\n",
  ].join("\n");
}

const call = (name: string, ...args: readonly string[]): string => [name, ...args.map(quote)].join(" ");

/**
 * kubectl reads a JSON patch as YAML, which has no escapes for surrogate pairs. Everything else is printable ASCII,
 * which no terminal or editor changes.
 */
const json = (value: unknown): string =>
  jsonText(value).replace(/[^ -~\ud800-\udfff]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`);
const list = (operations: readonly Operation[]): string => json(operations).slice(1, -1);

/** kubectl would take a leading dash for an option, and no real type has one. */
const typeAndName = ({ resource, name }: BackupObjectName, apiVersion: string): string =>
  `${typeIn(resource, apiVersion).replace(/^-/, "_")}/${name}`;

function on(name: BackupObjectName, { apiVersion }: KubeObject, detail = ""): string {
  return call(
    "on",
    plainLine(subjectOf(name) + (detail && ` (${detail})`)),
    name.namespace,
    typeAndName(name, apiVersion),
  );
}

/** Where a pod template names an object of each resource. */
const USED_AT = new Map([
  ["configmaps", ["configMapRef.name", "configMapKeyRef.name", "configMap.name"]],
  ["secrets", ["secretRef.name", "secretKeyRef.name", "secret.name", "secretName", "imagePullSecrets[*].name"]],
  ["serviceaccounts", ["serviceAccountName"]],
  ["persistentvolumeclaims", ["claimName"]],
]);

const WORKLOADS = new Set(["Deployment", "StatefulSet", "DaemonSet", "CronJob"]);

/** The workloads that have steps of their own, as KIND/NAME. The plan has checked their references. */
function plannedWorkloads(outcomes: readonly Outcome[], namespace: string): string {
  const objects = outcomes.flatMap((one) => (one.name.namespace === namespace && "now" in one ? one.now : []));
  return objects.flatMap(({ kind, metadata }) => (WORKLOADS.has(kind) ? `${kind}/${metadata.name}` : [])).join(" ");
}

/** @param lines the object, and then the step */
function guarded(
  { name, guards = [] }: Outcome,
  [object, step, ...rest]: readonly string[],
  all: readonly Outcome[],
): string[] {
  const calls = guards.flatMap((guard) => {
    if (guard.kind === "exists") return call("needs", guard.name.namespace, typeAndName(guard.name, guard.apiVersion));
    if (guard.kind === "release") {
      const known = guard.records.map(({ metadata }) => `<${metadata.name} ${versionOfRecord(metadata.labels)}>`);
      return call("same_release", guard.release, known.join(""));
    }
    if (guard.kind === "unused keys") {
      const field = name.resource === "secrets" ? "secretKeyRef" : "configMapKeyRef";
      const references = guard.keys.map((key) => json({ key, name: name.name }));
      return call("keys_unused", `{.spec..${field}}`, plannedWorkloads(all, name.namespace), ...references);
    }
    const fields = USED_AT.get(name.resource);
    return fields === undefined
      ? []
      : call("unused", fields.map((field) => `{.spec..${field}}`).join(" "), plannedWorkloads(all, name.namespace));
  });
  return [object!, [...calls, step].join(" && "), ...rest];
}

const versionOfRecord = (labels: KubeObject["metadata"]["labels"]): string =>
  `${labels?.["createdAt"] ?? ""} ${labels?.["modifiedAt"] ?? ""}`;

function stepLines(outcome: Outcome, draft: Draft): string[] {
  const { name } = outcome;
  switch (outcome.action) {
    case "revert":
      return revertLines(outcome, "reverted");
    case "replace":
      return replaceLines(name, outcome.now, outcome.target, true);
    case "delete":
      return [on(name, outcome.now), call("delete", ...deleteArguments(name, outcome.now, true))];
    case "release":
      return [on(name, outcome.now), releaseLine(outcome.now)];
    case "create": {
      const notes = draft.notes.within(name.namespace);
      const object = structuredClone(outcome.target);
      noteLoadBalancer(nameOf(name), object, notes);
      const isService = name.resource === "services";
      const [withAddresses] = isService ? createArguments(name, structuredClone(object)) : [];
      if (isService) settleAddresses(object, new Set(), new Notes());
      const args = [...createArguments(name, object, notes), outcome.isDependency === true ? "needed" : ""];
      if (withAddresses !== undefined && withAddresses !== args[0]) args.push(withAddresses);
      // Without its namespace or definition, every later step would fail or mislead.
      const lines = [on(name, object), `${call("create", ...args)}${isContainer(name) ? " || finish" : ""}`];
      return name.resource === DEFINITIONS ? [...lines, call("served", name.name.split(".")[0]!)] : lines;
    }
  }
}

export function takesBackOf(outcomes: readonly Outcome[]): TakesBack {
  const kept = outcomes.filter(({ action }) => action === "create" || action === "release").length;
  return kept === 0 ? "all" : kept < outcomes.length ? "some" : "none";
}

function takeBackLines(outcome: Outcome): string[] {
  const { name } = outcome;
  switch (outcome.action) {
    case "revert":
      return revertLines({ ...outcome, now: outcome.target, target: outcome.now }, "taken back");
    case "replace":
      return replaceLines(name, outcome.target, outcome.now, false);
    case "delete":
      return [on(name, outcome.now), call("create", ...createArguments(name, structuredClone(outcome.now)))];
    case "release":
      return [];
    case "create":
      return [on(name, outcome.target), call("say", "is not deleted, because it may have new data by now")];
  }
}

const identityOf = ({ metadata: { uid } }: KubeObject): Operation[] =>
  uid === undefined ? [] : [testOf("/metadata/uid", uid)];

function revertLines({ name, now, target, schema, fields, safeguards }: FinalUpdate, verb: string): string[] {
  const [from, to] = [now, target].map((one) => ({ ...one, metadata: { ...one.metadata, managedFields: [] } }));
  const { expected, changes, result } = guardedPatch(from!, to!, schema);
  const managers = handOver(now, target);
  // A later client-side apply can drop a field from its manifest, without changing that field.
  const isApplied =
    fields.some(({ path }) => isInLastApplied(target, path)) && readField(now, LAST_APPLIED_FIELD) !== undefined;
  const guards = [...safeguards, ...(isApplied ? [LAST_APPLIED_FIELD.path] : [])];
  const tests = [...identityOf(now), ...guards.map((path) => testOf(pointerOf(path), valueAt(now, path)))];
  // A later apply may have reverted the same fields, and has then written its own annotation.
  const values = result.filter(({ path }) => result.length === 1 || path !== pointerOf(LAST_APPLIED_FIELD.path));
  const parts =
    changes.length > 0 ? [changes, values, managers.operations] : [managers.operations, appliersAre(target), []];
  return [
    on(name, now, someOf(fields.map(fieldText))),
    call("revert", list([...tests, ...expected, ...managers.tests]), ...parts.map(list), verb),
  ];
}

/** A copy of the volume, as it is when a new claim of that name can bind it. */
export function releasedVolume(volume: KubeObject): KubeObject {
  const copy = structuredClone(volume);
  remove(at(copy, "spec.claimRef"), ["uid", "resourceVersion"]);
  return copy;
}

/** It is done if the volume is meant for that claim at all: the claim's new UID is not known. */
function releaseLine(volume: KubeObject): string {
  const { expected, changes } = guardedPatch(volume, releasedVolume(volume), undefined);
  const claim = ["namespace", "name"].map((field) =>
    testOf(`/spec/claimRef/${field}`, at(volume, `spec.claimRef.${field}`)),
  );
  return call(
    "revert",
    list([...identityOf(volume), ...expected]),
    list(changes),
    list(claim),
    "",
    "reserved for its claim",
  );
}

/** Changes the object. `kubectl create` would replace the annotation, and only an update can set managers. */
function createArguments({ resource }: BackupObjectName, object: KubeObject, notes = new Notes()): string[] {
  const [applied, managedFields] = [readField(object, LAST_APPLIED_FIELD), managersToRestore(object)];
  const metadata = {
    ...(applied !== undefined && { annotations: { [LAST_APPLIED]: applied } }),
    ...(managedFields !== undefined && { managedFields }),
  };
  clean(resource, object, notes);
  return [json(object), Object.keys(metadata).length === 0 ? "" : json({ metadata })];
}

/** @param hasUid false if the script has created that object, so that its UID is not known */
function deleteArguments(name: BackupObjectName, object: KubeObject, hasUid: boolean, policy = "Background"): string[] {
  const content = Object.keys(contentOf(object)).filter((field) => !["apiVersion", "kind", "metadata"].includes(field));
  // An absent map may have been added since.
  const maps = ["configmaps", "secrets"].includes(name.resource) ? ["data", "binaryData"] : [];
  const paths = [...new Set([...content, ...maps])].map((field) => pathOf(field));
  const tests = [...paths, pathOf("metadata", "labels")].map((path) => testOf(pointerOf(path), valueAt(object, path)));
  const scope = name.namespace === "" ? [] : ["namespaces", name.namespace];
  const root = object.apiVersion.includes("/") ? ["apis", ...object.apiVersion.split("/")] : ["api", object.apiVersion];
  const url = [...root, ...scope, name.resource.split(".")[0]!, name.name].map(
    (part) => `/${encodeURIComponent(part)}`,
  );
  return [list([...(hasUid ? identityOf(object) : []), ...tests]), url.join(""), policy];
}

function replaceLines(name: BackupObjectName, now: KubeObject, target: KubeObject, hasUid: boolean): string[] {
  const policy = name.resource === "statefulsets.apps" ? "Orphan" : "Background";
  const creation = createArguments(name, structuredClone(target));
  return [on(name, now), call("replace", ...deleteArguments(name, now, hasUid, policy), ...creation)];
}

/** The garbage collector may not have reached an object yet, and would then delete it after the script has ended. */
function rescueLines({ name, target }: Creation, deleted: ReadonlySet<string | undefined>): string[] {
  const { ownerReferences = [] } = target.metadata;
  if (ownerReferences.length === 0 || !ownerReferences.every(({ uid }) => deleted.has(uid))) return [];
  const path = "/metadata/ownerReferences";
  return [on(name, target), call("rescue", list([testOf(path, ownerReferences), { op: "remove", path }]))];
}

/** A claim gets no owner back, because the garbage collector could then delete its data. Its StatefulSet adopts it. */
function ownerLines({ name, target }: Creation, { backup, lookup }: Draft): string[] {
  const references = name.resource === "persistentvolumeclaims" ? [] : (target.metadata.ownerReferences ?? []);
  const owners = references.flatMap(({ uid: _, ...reference }) => {
    const entry = lookup.findByKind(reference, name.namespace, textAt(reference, "name"), backup.summary.revision);
    if (entry === undefined) return [];
    return call(
      "owner",
      entry.namespace,
      typeAndName(entry, textAt(reference, "apiVersion")),
      json(reference).slice(1, -1),
    );
  });
  return owners.length === 0 ? [] : [on(name, target), ...owners, "adopt"];
}
