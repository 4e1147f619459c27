/** Removes from an object what the API server and the controllers assigned to it, and would reject or misread. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { at, isPlainObject, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { isGeneratedToken } from "./left-out.ts";
import type { Notes, Topic } from "./notes.ts";

export const LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

const METADATA = [
  "uid",
  "resourceVersion",
  "generation",
  "creationTimestamp",
  "deletionTimestamp",
  "deletionGracePeriodSeconds",
  "managedFields",
  "selfLink",
];
const ANNOTATIONS = [
  LAST_APPLIED,
  "deployment.kubernetes.io/revision",
  "deployment.kubernetes.io/revision-history",
  "deployment.kubernetes.io/desired-replicas",
  "deployment.kubernetes.io/max-replicas",
  "deprecated.daemonset.template.generation",
  "autoscaling.alpha.kubernetes.io/conditions",
  "autoscaling.alpha.kubernetes.io/current-metrics",
  "batch.kubernetes.io/job-tracking",
  "endpoints.kubernetes.io/last-change-trigger-time",
  // With these, a new claim counts as bound to a volume that names another one, and becomes Lost.
  "pv.kubernetes.io/bind-completed",
  "pv.kubernetes.io/bound-by-controller",
  "volume.kubernetes.io/selected-node",
  // the addresses that a network plugin gave to a Pod
  "cni.projectcalico.org/containerID",
  "cni.projectcalico.org/podIP",
  "cni.projectcalico.org/podIPs",
  "k8s.ovn.org/pod-networks",
  "k8s.v1.cni.cncf.io/network-status",
];
/** Kubernetes adds these when they apply. Any other finalizer may have been written by the user, and stays. */
const FINALIZERS = new Set<unknown>([
  "foregroundDeletion",
  "orphan",
  "kubernetes.io/pv-protection",
  "kubernetes.io/pvc-protection",
  "batch.kubernetes.io/job-tracking",
  "resource.kubernetes.io/delete-protection",
  "service.kubernetes.io/load-balancer-cleanup",
  "customresourcecleanup.apiextensions.k8s.io",
]);
const JOB_LABELS = ["controller-uid", "job-name"].flatMap((name) => [name, `batch.kubernetes.io/${name}`]);
const TEMPLATES = ["spec.template", "spec.jobTemplate", "spec.jobTemplate.spec.template"];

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

const NEW_TOKENS: Topic = (list) =>
  `The cluster issues new tokens for these service account Secrets, so their users need the new ones: ${list}.`;

const BY_RESOURCE = new Map<string, (object: KubeObject, notes: Notes) => void>([
  ["namespaces", (namespace) => remove(namespace, ["spec"])],
  ["pods", cleanPod],
  ["jobs.batch", cleanJob],
  ["secrets", cleanSecret],
  ["serviceaccounts", cleanServiceAccount],
  ["statefulsets.apps", cleanStatefulSet],
  // Without a uid, the volume is reserved for the next claim of that name.
  ["persistentvolumes", (volume) => remove(at(volume, "spec.claimRef"), ["uid", "resourceVersion"])],
]);

/** Changes the object. */
export function clean(resource: string, object: KubeObject, notes: Notes): void {
  BY_RESOURCE.get(resource)?.(object, notes);
  removeBookkeeping(object);
  remove(object.metadata, ["ownerReferences"]);
  for (const path of TEMPLATES) {
    const template = at(object, `${path}.metadata`);
    if (at(template, "creationTimestamp") === null) remove(template, ["creationTimestamp"]);
  }
}

/** Changes the object and its metadata, and nothing deeper in its other fields. */
export function removeBookkeeping(object: KubeObject): void {
  const { metadata } = object;
  remove(object, ["status"]);
  remove(metadata, METADATA);
  removeFrom(metadata, "annotations", ANNOTATIONS);
  filter(metadata, "finalizers", (finalizer) => !FINALIZERS.has(finalizer));
}

/** Changes the object. Removing a finalizer would skip the cleanup that its controller has taken on since. */
export function withoutAssigned(resource: string, object: KubeObject): KubeObject {
  remove(object.metadata, ["finalizers"]);
  for (const [holder, ...fields] of ASSIGNED.get(resource) ?? [])
    remove(holder === "" ? object : at(object, holder), fields);
  // A null in place of this map would also remove the annotations that were not compared.
  object.metadata.annotations ??= {};
  object.metadata.labels ??= {};
  return object;
}

function cleanPod({ spec }: KubeObject): void {
  // Admission computes the priority, preemption policy and overhead, and rejects other values.
  remove(spec, ["nodeName", "priority", "preemptionPolicy", "overhead", "ephemeralContainers"]);
  const account = textAt(spec, "serviceAccountName");
  const isOwn = (volume: unknown): boolean => {
    const name = textAt(volume, "name");
    return !/^kube-api-access-[a-z\d]{5}$/.test(name) && !isGeneratedToken(name, account);
  };
  filter(spec, "volumes", isOwn);
  for (const container of [...listAt(spec, "initContainers"), ...listAt(spec, "containers")])
    filter(container, "volumeMounts", isOwn);
}

function cleanJob({ metadata, spec }: KubeObject): void {
  if (at(spec, "manualSelector") === true) return;
  remove(spec, ["selector"]);
  removeFrom(metadata, "labels", JOB_LABELS);
  removeFrom(at(spec, "template.metadata"), "labels", JOB_LABELS);
}

/** The token is valid only for the uid of its service account, and the controller deletes a Secret with another uid. */
function cleanSecret(secret: KubeObject, notes: Notes): void {
  if (secret["type"] !== "kubernetes.io/service-account-token") return;
  removeFrom(secret, "data", ["token", "ca.crt", "namespace"]);
  removeFrom(secret.metadata, "annotations", ["kubernetes.io/service-account.uid"]);
  notes.about(NEW_TOKENS, String(secret.metadata.name));
}

function cleanServiceAccount(account: KubeObject): void {
  filter(account, "secrets", (secret) => !isGeneratedToken(textAt(secret, "name"), String(account.metadata.name)));
}

function cleanStatefulSet(set: KubeObject): void {
  for (const template of listAt(set, "spec.volumeClaimTemplates")) {
    remove(template, ["status"]);
    remove(at(template, "metadata"), ["creationTimestamp"]);
  }
}

export function remove(map: unknown, fields: readonly string[]): void {
  if (isPlainObject(map)) for (const field of fields) Reflect.deleteProperty(map, field);
}

/** Also removes the map if nothing is left of it. */
function removeFrom(holder: unknown, field: string, names: readonly string[]): void {
  const map = at(holder, field);
  remove(map, names);
  if (isPlainObject(map) && Object.keys(map).length === 0) remove(holder, [field]);
}

/** Also removes the list if nothing is left of it. */
function filter(holder: unknown, field: string, keep: (item: unknown) => boolean): void {
  const kept = listAt(holder, field).filter(keep);
  if (kept.length > 0 && isPlainObject(holder)) holder[field] = kept;
  else remove(holder, [field]);
}
