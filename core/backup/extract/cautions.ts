/** Notes on what can make `kubectl apply` fail, or the applied objects behave differently than before. */
import { nameOf } from "../../findings/format.ts";
import type { KubeObject } from "../../kubernetes/schema/index.ts";
import { jsonText } from "../../kubernetes/schema/json-text.ts";
import { at, listAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { checkpoint, type Task } from "../task.ts";
import { controllerOf, hasFinished } from "./left-out.ts";
import { type Notes, type Topic } from "./notes.ts";

/** The API server's limit for all annotations of an object. */
const ANNOTATION_BYTES_MAX = 256 * 1024;
const POD_SPECS = ["spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"];
const WEBHOOKS = ["mutating", "validating"].map((type) => `${type}webhookconfigurations.admissionregistration.k8s.io`);

/** No order of documents avoids this: `kubectl apply` resolves all kinds before it sends the first object. */
export const NEW_DEFINITIONS: Topic = (list) =>
  `If the cluster lacks a CustomResourceDefinition (${list}), kubectl creates it but reports "no matches for kind" ` +
  `for its objects. Then run "kubectl wait --for condition=established crd --all" and apply the file again. ` +
  `If the cluster has a newer definition, remove this one from the file first.`;
const DEFAULT_ACCOUNT: Topic = () =>
  "The cluster creates the default ServiceAccount too. If kubectl reports that it already exists, apply again.";
const TOO_LARGE: Topic = (list) =>
  `Use "kubectl apply --server-side", because these are too large for the annotation that plain apply adds: ${list}.`;
const SECRETS: Topic = () => "The YAML contains the values of Secrets. Keep it private.";
const OWNED_SECRETS: Topic = (list) =>
  `These Secrets belong to a controller, and are exported because it might generate other values: ${list}.`;
const RUNS_AGAIN: Topic = (list) => `These had finished, and run again when they are applied: ${list}.`;
const STARTS_OVER: Topic = (list) => `These Jobs had not finished, and start from the beginning: ${list}.`;
const NEW_ADDRESS: Topic = (list) => `The load balancers of these Services may get new addresses: ${list}.`;
const KEEPS_UNKNOWN: Topic = (list) =>
  `These definitions have "preserveUnknownFields: true", with which a cluster updates but no longer creates one: ` +
  `${list}. If it is rejected, install the current definition from its operator instead.`;
const PRERELEASE: Topic = (list) => `The cluster must still serve these alpha or beta APIs: ${list}.`;
const CLUSTER_SCOPED: Topic = (list) => `Not exported, but needed in the cluster: ${list}.`;
const BINDINGS: Topic = (list) =>
  `Not exported: the ClusterRoleBindings that grant permissions to this namespace's service accounts (${list}).`;
const OWN_WEBHOOKS: Topic = (list) =>
  `These webhooks are served from this namespace, and reject matching objects until their Pods run: ${list}. ` +
  `If applying fails with "failed calling webhook", apply the file again once they run.`;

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
  if (resource === "services" && textAt(object, "spec.type") === "LoadBalancer") notes.about(NEW_ADDRESS, name);
}

/** Plain `kubectl apply` stores the whole object in an annotation, as JSON in which Go escapes <, > and &. */
export function noteSize(entry: ObjectEntry, cleaned: KubeObject, notes: Notes): void {
  const applied = jsonText(cleaned).replace(/[<>&]/g, "\\u0000");
  const annotations = Object.entries(cleaned.metadata.annotations ?? {}).flat();
  const overhead = 'kubectl.kubernetes.io/last-applied-configuration"annotations":{},\n'.length;
  const bytes = Buffer.byteLength(applied + annotations.filter((text) => typeof text === "string").join(""));
  if (bytes + overhead > ANNOTATION_BYTES_MAX) notes.about(TOO_LARGE, nameOf(entry));
}

/** The classes and ClusterRoles that the object names, as `nameOf` writes them. */
export function clusterReferences(object: KubeObject): string[] {
  const pods = POD_SPECS.map((path) => at(object, path));
  const claims = [object, ...listAt(object, "spec.volumeClaimTemplates")];
  const devices = ["spec", "spec.spec"].flatMap((path) => listAt(object, `${path}.devices.requests`));
  const named = (type: string, holders: readonly unknown[], path: string): string[] =>
    holders.flatMap((holder) => textAt(holder, path) || []).map((name) => nameOf({ resource: type, name }));
  return [
    ...named("priorityclasses.scheduling.k8s.io", pods, "priorityClassName"),
    ...named("runtimeclasses.node.k8s.io", pods, "runtimeClassName"),
    ...named("storageclasses.storage.k8s.io", claims, "spec.storageClassName"),
    ...named("volumeattributesclasses.storage.k8s.io", claims, "spec.volumeAttributesClassName"),
    ...named("ingressclasses.networking.k8s.io", [object], "spec.ingressClassName"),
    ...named("deviceclasses.resource.k8s.io", devices, "exactly.deviceClassName"),
    ...(textAt(object, "roleRef.kind") === "ClusterRole"
      ? named("clusterroles.rbac.authorization.k8s.io", [object], "roleRef.name")
      : []),
  ];
}

export function noteReference(reference: string, notes: Notes): void {
  // Every cluster has these.
  const isBuiltIn = /^priorityclasses.*\/system-|^clusterroles.*\/(system:.*|cluster-admin|admin|edit|view)$/;
  if (!isBuiltIn.test(reference)) notes.about(CLUSTER_SCOPED, reference);
}

/** The cluster-scoped objects that point into a namespace. */
export async function noteReferrers(
  objects: ObjectStore,
  namespace: string,
  revision: number,
  notes: Notes,
  task: Task,
): Promise<void> {
  const isOwn = (holder: unknown, path: string): boolean => textAt(holder, path) === namespace;
  const blocks = (webhook: unknown): boolean =>
    isOwn(webhook, "clientConfig.service.namespace") && textAt(webhook, "failurePolicy") !== "Ignore";
  const entries = ["clusterrolebindings.rbac.authorization.k8s.io", ...WEBHOOKS].flatMap((resource) =>
    objects.list(resource, { revision }),
  );
  for (const [index, { name, record }] of entries.entries()) {
    await checkpoint(task, "decoding", index, entries.length);
    const { object } = objects.readStored(record);
    if (listAt(object, "subjects").some((subject) => isOwn(subject, "namespace"))) notes.about(BINDINGS, name);
    if (listAt(object, "webhooks").some(blocks)) notes.about(OWN_WEBHOOKS, name);
  }
}
