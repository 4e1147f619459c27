/**
 * The defaulting functions of core, apps, batch, rbac and discovery, by message type, applied wherever that message
 * occurs. Objects are modified in place. Custom resources use the `default` values in their schema.
 */
import type { KubeObject } from "./object.ts";
import { isPlainObject } from "../../base/proto/plain-object.ts";
import { fieldsOf } from "./read.ts";
import type { Schema } from "./schema.ts";
import type { FieldType, Message } from "./table/define.ts";
import { messageNamed, messageOf } from "./table/registry.ts";

type Json = Record<string, unknown>;

const WEBHOOK = {
  failurePolicy: "Fail",
  matchPolicy: "Equivalent",
  namespaceSelector: {},
  objectSelector: {},
  timeoutSeconds: 10,
};

function set(object: Json, values: Json): void {
  for (const [name, value] of Object.entries(values)) {
    if (object[name] === undefined || object[name] === null || object[name] === "")
      object[name] = structuredClone(value);
  }
}

function objects(value: unknown): Json[] {
  return Array.isArray(value) ? value.filter(isPlainObject) : [];
}

function inner(object: Json, name: string): Json {
  const value = object[name];
  if (isPlainObject(value)) return value;
  return (object[name] = {});
}

function ifThere(object: Json, name: string, values: Json): void {
  const value = object[name];
  if (isPlainObject(value)) set(value, values);
}

/**
 * The tag of an image such as `registry:5000/app:1.2@sha256:...`. It defaults to "latest", and is "" for a digest or an
 * invalid reference such as `$IMAGE`.
 */
function tagOf(image: string): string {
  if (!/^[\w.:/-]+$/.test(image)) return "";
  const last = image.slice(image.lastIndexOf("/") + 1);
  return last.includes(":") ? last.slice(last.indexOf(":") + 1) : "latest";
}

const pullPolicyOf = (image: unknown): string =>
  typeof image === "string" && tagOf(image) === "latest" ? "Always" : "IfNotPresent";

function container(object: Json): void {
  set(object, {
    terminationMessagePath: "/dev/termination-log",
    terminationMessagePolicy: "File",
    imagePullPolicy: pullPolicyOf(object["image"]),
    resources: {},
  });
}

function podSpec(object: Json): void {
  set(object, {
    restartPolicy: "Always",
    terminationGracePeriodSeconds: 30,
    dnsPolicy: "ClusterFirst",
    securityContext: {},
    schedulerName: "default-scheduler",
  });
  // serviceAccount is the deprecated name of serviceAccountName
  const account = object["serviceAccountName"] ?? object["serviceAccount"];
  if (account !== undefined) Object.assign(object, { serviceAccountName: account, serviceAccount: account });
}

/** Only a pod itself gets these, not the template of a workload. */
function pod(object: Json): void {
  const status = inner(object, "status");
  set(status, { phase: "Pending" });
  if (status["podIP"] !== undefined && status["podIP"] !== "") set(status, { podIPs: [{ ip: status["podIP"] }] });
  const { spec } = object;
  if (!isPlainObject(spec)) return;
  set(spec, { enableServiceLinks: true });
  for (const one of [...objects(spec["containers"]), ...objects(spec["initContainers"])]) {
    const resources = inner(one, "resources");
    const limits = resources["limits"];
    if (isPlainObject(limits) && Object.keys(limits).length > 0) set(inner(resources, "requests"), limits);
    if (spec["hostNetwork"] === true)
      for (const port of objects(one["ports"])) set(port, { hostPort: port["containerPort"] });
  }
}

function templateLabels(spec: Json): Json | undefined {
  const template = spec["template"];
  const metadata = isPlainObject(template) && isPlainObject(template["metadata"]) ? template["metadata"] : {};
  return isPlainObject(metadata["labels"]) ? metadata["labels"] : undefined;
}

function labelsFromTemplate(object: Json, spec: Json): void {
  const labels = templateLabels(spec);
  const own = inner(object, "metadata");
  // share the map, as Go does: labels that are later added to a new Job's template also appear on the Job
  if (labels !== undefined && own["labels"] === undefined) own["labels"] = labels;
}

function volume(object: Json): void {
  const names = Object.keys(object).filter((name) => name !== "name");
  if (names.length === 0) object["emptyDir"] = {};
  ifThere(object, "hostPath", { type: "" });
  for (const name of ["secret", "configMap", "downwardAPI", "projected"]) ifThere(object, name, { defaultMode: 0o644 });
  const projected = object["projected"];
  for (const source of objects(isPlainObject(projected) ? projected["sources"] : undefined)) {
    ifThere(source, "serviceAccountToken", { expirationSeconds: 3600 });
  }
}

const iscsi = (source: Json): void => set(source, { iscsiInterface: "default" });
const rbd = (source: Json): void => set(source, { pool: "rbd", user: "admin", keyring: "/etc/ceph/keyring" });

function serviceSpec(object: Json): void {
  set(object, { type: "ClusterIP", sessionAffinity: "None" });
  const { type } = object;
  for (const port of objects(object["ports"])) {
    // an unset number is decoded as 0
    if (port["targetPort"] === 0) delete port["targetPort"];
    set(port, { protocol: "TCP", targetPort: port["port"] });
  }
  if (type !== "ExternalName") set(object, { internalTrafficPolicy: "Cluster" });
  const { externalIPs } = object;
  if (
    type === "NodePort" ||
    type === "LoadBalancer" ||
    (type === "ClusterIP" && Array.isArray(externalIPs) && externalIPs.length > 0)
  )
    set(object, { externalTrafficPolicy: "Cluster" });
  if (type === "LoadBalancer") set(object, { allocateLoadBalancerNodePorts: true });
  if (object["sessionAffinity"] === "ClientIP")
    set(inner(inner(object, "sessionAffinityConfig"), "clientIP"), { timeoutSeconds: 10800 });
}

function roleRef(object: Json): void {
  ifThere(object, "roleRef", { apiGroup: "rbac.authorization.k8s.io" });
  for (const subject of objects(object["subjects"])) {
    if (subject["kind"] === "User" || subject["kind"] === "Group")
      set(subject, { apiGroup: "rbac.authorization.k8s.io" });
  }
}

/** An autoscaler's default target CPU utilization, in percent. */
const BUSY = 80;
const probe = { timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 };
const DEFAULTS: Readonly<Record<string, (object: Json) => void>> = {
  "core.PodSpec": podSpec,
  "core.Container": container,
  "core.EphemeralContainer": container,
  "core.ContainerPort": (port) => set(port, { protocol: "TCP" }),
  "core.Probe": (object) => {
    for (const [name, value] of Object.entries(probe))
      if (object[name] === undefined || object[name] === 0) object[name] = value;
    ifThere(object, "grpc", { service: "" });
  },
  "core.HTTPGetAction": (action) => set(action, { path: "/", scheme: "HTTP" }),
  "core.Volume": volume,
  "core.ImageVolumeSource": (source) => set(source, { pullPolicy: pullPolicyOf(source["reference"]) }),
  "core.FileKeySelector": (selector) => set(selector, { optional: false }),
  "core.ObjectFieldSelector": (selector) => set(selector, { apiVersion: "v1" }),
  "core.ServiceSpec": serviceSpec,
  "core.EndpointSubset": (subset) => {
    for (const port of objects(subset["ports"])) set(port, { protocol: "TCP" });
  },
  "core.Secret": (secret) => set(secret, { type: "Opaque" }),
  "core.Namespace": (namespace) => {
    set(namespace, { spec: {}, status: {} });
    set(inner(namespace, "status"), { phase: "Active" });
    const metadata = inner(namespace, "metadata");
    if (metadata["name"] !== undefined)
      set(inner(metadata, "labels"), { "kubernetes.io/metadata.name": metadata["name"] });
  },
  "core.Pod": pod,
  "core.ReplicationController": (object) => {
    const spec = inner(object, "spec");
    set(spec, { replicas: 1 });
    labelsFromTemplate(object, spec);
    const labels = templateLabels(spec);
    const { selector } = spec;
    if (labels !== undefined && !(isPlainObject(selector) && Object.keys(selector).length > 0))
      spec["selector"] = { ...labels };
  },
  "core.PersistentVolumeClaimSpec": (claim) => set(claim, { volumeMode: "Filesystem" }),
  "core.PersistentVolumeClaim": (claim) => set(inner(claim, "status"), { phase: "Pending" }),
  "core.PersistentVolumeSpec": (spec) =>
    set(spec, { persistentVolumeReclaimPolicy: "Retain", volumeMode: "Filesystem" }),
  "core.AzureDiskVolumeSource": (source) =>
    set(source, { cachingMode: "ReadWrite", fsType: "ext4", kind: "Shared", readOnly: false }),
  "core.ISCSIVolumeSource": iscsi,
  "core.ISCSIPersistentVolumeSource": iscsi,
  "core.RBDVolumeSource": rbd,
  "core.RBDPersistentVolumeSource": rbd,
  "core.HostPathVolumeSource": (source) => set(source, { type: "" }),
  "core.PersistentVolume": (object) => set(inner(object, "status"), { phase: "Pending" }),
  "apps.Deployment": (deployment) => {
    const spec = inner(deployment, "spec");
    set(spec, { replicas: 1, revisionHistoryLimit: 10, progressDeadlineSeconds: 600 });
    const strategy = inner(spec, "strategy");
    set(strategy, { type: "RollingUpdate" });
    if (strategy["type"] === "RollingUpdate")
      set(inner(strategy, "rollingUpdate"), { maxUnavailable: "25%", maxSurge: "25%" });
  },
  "apps.ReplicaSet": (object) => {
    set(inner(object, "spec"), { replicas: 1 });
  },
  "apps.DaemonSetSpec": (spec) => {
    set(spec, { revisionHistoryLimit: 10 });
    const strategy = inner(spec, "updateStrategy");
    set(strategy, { type: "RollingUpdate" });
    if (strategy["type"] === "RollingUpdate") set(inner(strategy, "rollingUpdate"), { maxUnavailable: 1, maxSurge: 0 });
  },
  "apps.StatefulSetSpec": (spec) => {
    set(spec, { replicas: 1, revisionHistoryLimit: 10, podManagementPolicy: "OrderedReady" });
    const strategy = inner(spec, "updateStrategy");
    // a strategy that sets only its type gets no partition
    if ((strategy["type"] ?? "") === "") set(strategy, { type: "RollingUpdate", rollingUpdate: {} });
    if (strategy["type"] === "RollingUpdate") ifThere(strategy, "rollingUpdate", { partition: 0 });
    set(inner(spec, "persistentVolumeClaimRetentionPolicy"), { whenDeleted: "Retain", whenScaled: "Retain" });
  },
  "autoscaling.HorizontalPodAutoscaler": (object) => {
    const annotations = inner(object, "metadata")["annotations"];
    const others = isPlainObject(annotations) && annotations["autoscaling.alpha.kubernetes.io/metrics"] !== undefined;
    set(inner(object, "spec"), { minReplicas: 1, ...(others ? {} : { targetCPUUtilizationPercentage: BUSY }) });
  },
  "autoscaling2.HorizontalPodAutoscalerSpec": (spec) => {
    set(spec, { minReplicas: 1 });
    if (objects(spec["metrics"]).length === 0)
      spec["metrics"] = [
        { type: "Resource", resource: { name: "cpu", target: { type: "Utilization", averageUtilization: BUSY } } },
      ];
  },
  "autoscaling2.HorizontalPodAutoscalerBehavior": (behavior) => {
    const twice = { type: "Percent", value: 100, periodSeconds: 15 };
    set(inner(behavior, "scaleUp"), {
      stabilizationWindowSeconds: 0,
      selectPolicy: "Max",
      policies: [{ type: "Pods", value: 4, periodSeconds: 15 }, twice],
    });
    set(inner(behavior, "scaleDown"), { selectPolicy: "Max", policies: [twice] });
  },
  "networking.IngressClassParametersReference": (reference) => set(reference, { scope: "Cluster" }),
  "networking.NetworkPolicyPort": (port) => set(port, { protocol: "TCP" }),
  "networking.NetworkPolicySpec": (spec) => {
    if (!Array.isArray(spec["policyTypes"]) || spec["policyTypes"].length === 0)
      spec["policyTypes"] = ["Ingress", ...(objects(spec["egress"]).length > 0 ? ["Egress"] : [])];
  },
  // not applied to a CronJob's template, which gets these defaults when a Job is created from it
  "batch.Job": (job) => {
    const spec = inner(job, "spec");
    if (spec["completions"] === undefined && spec["parallelism"] === undefined)
      set(spec, { completions: 1, parallelism: 1 });
    set(spec, {
      parallelism: 1,
      backoffLimit: 6,
      completionMode: "NonIndexed",
      suspend: false,
      podReplacementPolicy: "TerminatingOrFailed",
      manualSelector: false,
    });
    labelsFromTemplate(job, spec);
  },
  "batch.CronJobSpec": (spec) =>
    set(spec, { concurrencyPolicy: "Allow", suspend: false, successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 }),
  "core.LimitRangeItem": (item) => {
    if (item["type"] !== "Container") return;
    for (const [to, from] of [
      ["default", "max"],
      ["defaultRequest", "default"],
      ["defaultRequest", "min"],
    ] as const)
      if (isPlainObject(item[from])) set(inner(item, to), item[from]);
  },
  "admissionregistration.MutatingWebhook": (hook) => set(hook, { ...WEBHOOK, reinvocationPolicy: "Never" }),
  "admissionregistration.ValidatingWebhook": (hook) => set(hook, WEBHOOK),
  "admissionregistration.RuleWithOperations": (rule) => set(rule, { scope: "*" }),
  "admissionregistration.ServiceReference": (service) => set(service, { port: 443 }),
  "apiextensions.ServiceReference": (service) => set(service, { port: 443 }),
  "apiregistration.ServiceReference": (service) => set(service, { port: 443 }),
  "rbac.RoleBinding": roleRef,
  "rbac.ClusterRoleBinding": roleRef,
  "discovery.EndpointPort": (port) => set(port, { name: "", protocol: "TCP" }),
  "storage.StorageClass": (object) => set(object, { reclaimPolicy: "Delete", volumeBindingMode: "Immediate" }),
  "storage.CSIDriverSpec": (spec) => {
    const no = { podInfoOnMount: false, storageCapacity: false, requiresRepublish: false, seLinuxMount: false };
    set(spec, {
      attachRequired: true,
      fsGroupPolicy: "ReadWriteOnceWithFSType",
      volumeLifecycleModes: ["Persistent"],
      ...no,
    });
  },
  "scheduling.PriorityClass": (object) => set(object, { preemptionPolicy: "PreemptLowerPriority" }),
  "apiextensions.CustomResourceDefinitionSpec": (spec) => {
    set(inner(spec, "conversion"), { strategy: "None" });
    const names = inner(spec, "names");
    const kind = typeof names["kind"] === "string" ? names["kind"] : "";
    set(names, { singular: kind.toLowerCase(), listKind: `${kind}List` });
  },
};

function descend(type: FieldType, value: unknown): void {
  if (type.kind === "message" && isPlainObject(value)) defaultMessage(messageNamed(type.name), value);
  else if (type.kind === "list" && Array.isArray(value)) for (const one of value as unknown[]) descend(type.of, one);
  else if (type.kind === "map" && isPlainObject(value)) for (const one of Object.values(value)) descend(type.of, one);
}

/** Defaults the parent first, so that the fields it adds get their own defaults too. */
function defaultMessage(message: Message, object: Json): void {
  DEFAULTS[message.name]?.(object);
  for (const [name, field] of fieldsOf(message)) if (object[name] !== undefined) descend(field.type, object[name]);
}

function defaultFromSchema(schema: Json, value: unknown): void {
  if (isPlainObject(value)) {
    const properties = isPlainObject(schema["properties"]) ? schema["properties"] : {};
    for (const [name, one] of Object.entries(properties)) {
      if (!isPlainObject(one)) continue;
      if (value[name] === undefined && one["default"] !== undefined) value[name] = structuredClone(one["default"]);
      if (value[name] === null && one["nullable"] !== true && one["default"] !== undefined)
        value[name] = structuredClone(one["default"]);
      defaultFromSchema(one, value[name]);
    }
    const rest = schema["additionalProperties"];
    if (isPlainObject(rest)) for (const one of Object.values(value)) defaultFromSchema(rest, one);
  } else if (Array.isArray(value) && isPlainObject(schema["items"])) {
    for (const one of value as unknown[]) defaultFromSchema(schema["items"], one);
  }
}

/** Applies the Kubernetes defaults. @param schema the schema of a custom resource, which has its defaults */
export function applyDefaults(object: KubeObject, schema?: Schema): void {
  const message = messageOf(object.apiVersion, object.kind);
  if (message !== undefined) defaultMessage(message, object);
  else if (schema?.openapi !== undefined) defaultFromSchema(schema.openapi, object);
}
