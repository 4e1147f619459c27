/**
 * The columns of each built-in kind, as `kubectl get` prints them (kubernetes
 * pkg/printers/internalversion/printers.go).
 */
import type { KubeObject } from "../../schema/index.ts";
import { age, humanDuration } from "../../schema/durations.ts";
import { isReady } from "../objects/conditions.ts";
import { at, isPlainObject, type JsonMap, listAt, numberAt, textAt } from "../objects/kube-object.ts";
import { labelSelectorText, selectorOf } from "../objects/selectors.ts";
import {
  AGE,
  type Column,
  column,
  count,
  maps,
  NAME,
  NONE,
  pairs,
  size,
  text,
  UNKNOWN,
  wide,
  wideText,
} from "./columns.ts";
import { requestState } from "../registry/signing-requests.ts";

const selector = (object: KubeObject, path: string): string => {
  const found = selectorOf(at(object, path));
  return found === undefined || found.length === 0
    ? NONE
    : labelSelectorText([...found].sort((a, b) => (a.key < b.key ? -1 : 1)));
};
/** The columns for an object's pod template. @param path the path of the template */
const podColumns = (path: string): readonly [containers: Column, images: Column, selector: Column] => [
  wide("Containers", (object) =>
    maps(object, `${path}.template.spec.containers`)
      .map((one) => textAt(one, "name"))
      .join(","),
  ),
  wide("Images", (object) =>
    maps(object, `${path}.template.spec.containers`)
      .map((one) => textAt(one, "image"))
      .join(","),
  ),
  wide("Selector", (object) => selector(object, `${path}.selector`)),
];
const [containers, images, selectorColumn] = podColumns("spec");
const ready = (have: string, want: string): Column =>
  column("Ready", (object) => `${numberAt(object, have, 0)}/${numberAt(object, want, 0)}`);

const yesOrNo = (name: string, path: string): Column => ({
  name,
  type: "boolean",
  cell: (object) => at(object, path) === true,
});
const phase = column("Status", (object) =>
  object.metadata.deletionTimestamp === undefined ? textAt(object, "status.phase") : "Terminating",
);
const MODES: Readonly<Record<string, string>> = {
  ReadWriteOnce: "RWO",
  ReadOnlyMany: "ROX",
  ReadWriteMany: "RWX",
  ReadWriteOncePod: "RWOP",
};
const accessModes = (object: KubeObject, path: string): string =>
  Object.keys(MODES)
    .filter((mode) => listAt(object, path).includes(mode))
    .map((mode) => MODES[mode])
    .join(",");

/** Objects that predate the field have it as an annotation. */
const storageClass = column(
  "StorageClass",
  (object) =>
    object.metadata.annotations?.["volume.beta.kubernetes.io/storage-class"] ?? textAt(object, "spec.storageClassName"),
);

function storageClassName({ metadata: { name = "", annotations } }: KubeObject): string {
  const isDefault = ["storageclass", "storageclass.beta"].some(
    (prefix) => annotations?.[`${prefix}.kubernetes.io/is-default-class`] === "true",
  );
  return isDefault ? `${name} (default)` : name;
}

/** The status derived from a pod's containers, or else its phase. */
function podStatus(pod: KubeObject): string {
  let reason = textAt(pod, "status.reason") || textAt(pod, "status.phase") || "Unknown";
  if (maps(pod, "spec.schedulingGates").length > 0) reason = "SchedulingGated";
  const first = maps(pod, "status.initContainerStatuses");
  // a sidecar counts as initialized when it is ready
  const initializing = first.findIndex((one) => at(one, "state.terminated.exitCode") !== 0 && one["ready"] !== true);
  if (initializing >= 0 && pod.metadata.deletionTimestamp === undefined) {
    const why =
      textAt(first[initializing], "state.terminated.reason") || textAt(first[initializing], "state.waiting.reason");
    return `Init:${why === "" || why === "PodInitializing" ? `${initializing}/${first.length}` : why}`;
  }
  let running = false;
  let failure = "";
  for (const status of [...maps(pod, "status.containerStatuses")].reverse()) {
    const waiting = textAt(status, "state.waiting.reason");
    const ended = at(status, "state.terminated");
    if (waiting !== "") reason = waiting;
    else if (isPlainObject(ended)) {
      reason =
        textAt(ended, "reason") ||
        (numberAt(ended, "signal", 0) !== 0
          ? `Signal:${numberAt(ended, "signal", 0)}`
          : `ExitCode:${numberAt(ended, "exitCode", 0)}`);
      if (numberAt(ended, "exitCode", 0) !== 0) failure = reason;
    } else if (status["ready"] === true && isPlainObject(at(status, "state.running"))) running = true;
  }
  if (reason === "Completed") reason = running && isReady(pod) ? "Running" : failure || (running ? "NotReady" : reason);
  if (pod.metadata.deletionTimestamp === undefined) return reason;
  if (textAt(pod, "status.reason") === "NodeLost") return "Unknown";
  return ["Succeeded", "Failed"].includes(textAt(pod, "status.phase")) ? reason : "Terminating";
}

const sidecars = (pod: KubeObject): readonly JsonMap[] =>
  maps(pod, "spec.initContainers").filter((one) => one["restartPolicy"] === "Always");

/** Sidecars count among a pod's containers. */
function containerStatuses(pod: KubeObject): readonly JsonMap[] {
  const names = sidecars(pod).map(({ name }) => name);
  const beside = maps(pod, "status.initContainerStatuses").filter(({ name }) => names.includes(name));
  return [...maps(pod, "status.containerStatuses"), ...beside];
}

function readyContainers(pod: KubeObject): string {
  const ready = containerStatuses(pod).filter((one) => one["ready"] === true);
  return `${ready.length}/${maps(pod, "spec.containers").length + sidecars(pod).length}`;
}

function readinessGates(pod: KubeObject): string {
  const gates = maps(pod, "spec.readinessGates");
  const open = gates.filter(({ conditionType }) =>
    maps(pod, "status.conditions").some(({ type, status }) => type === conditionType && status === "True"),
  );
  return gates.length === 0 ? NONE : `${open.length}/${gates.length}`;
}

function restarts(pod: KubeObject, now: number): string {
  const statuses = podStatus(pod).startsWith("Init:")
    ? maps(pod, "status.initContainerStatuses")
    : containerStatuses(pod);
  const times = statuses.reduce((sum, one) => sum + numberAt(one, "restartCount", 0), 0);
  const last =
    statuses
      .map((one) => textAt(one, "lastState.terminated.finishedAt"))
      .sort()
      .at(-1) ?? "";
  return times === 0 || last === "" ? String(times) : `${times} (${age(last, now)} ago)`;
}

/** A quota's usage, either for its limits or for all other resources. */
const quotaUse =
  (ofLimits: boolean) =>
  (quota: KubeObject): string =>
    Object.entries((at(quota, "status.hard") ?? {}) as JsonMap)
      .filter(([name]) => name.startsWith("limits.") === ofLimits)
      .map(
        ([name, hard]) =>
          `${name}: ${String((at(quota, "status.used") as JsonMap | undefined)?.[name] ?? 0)}/${String(hard)}`,
      )
      .sort()
      .join(", ");

function availability(service: KubeObject): string {
  const found = maps(service, "status.conditions").find((one) => one["type"] === "Available");
  return found === undefined
    ? "Unknown"
    : found["status"] === "True"
      ? "True"
      : `${textAt(found, "status")} (${textAt(found, "reason")})`;
}

const WEBHOOKS = [NAME, size("Webhooks", "integer", "webhooks"), AGE];

function nodeStatus(node: KubeObject): string {
  const condition = maps(node, "status.conditions").find((one) => one["type"] === "Ready");
  const words = [condition === undefined ? "Unknown" : condition["status"] === "True" ? "Ready" : "NotReady"];
  if (at(node, "spec.unschedulable") === true) words.push("SchedulingDisabled");
  return words.join(",");
}

function nodeRoles(node: KubeObject): string {
  const roles = Object.entries(node.metadata.labels ?? {}).flatMap(([key, value]) => {
    if (key.startsWith("node-role.kubernetes.io/")) return [key.slice("node-role.kubernetes.io/".length)];
    return key === "kubernetes.io/role" && value !== "" ? [value] : [];
  });
  return roles.length === 0 ? NONE : roles.sort().join(",");
}

const nodeAddress =
  (type: string) =>
  (node: KubeObject): string =>
    textAt(
      maps(node, "status.addresses").find((one) => one["type"] === type),
      "address",
    ) || NONE;

function externalIp(service: KubeObject): string {
  const outside = listAt(service, "spec.externalIPs").map(String);
  if (textAt(service, "spec.type") === "ExternalName") return textAt(service, "spec.externalName");
  if (textAt(service, "spec.type") !== "LoadBalancer") return outside.length > 0 ? outside.join(",") : NONE;
  const given = maps(service, "status.loadBalancer.ingress").map((one) => textAt(one, "ip") || textAt(one, "hostname"));
  return [...given, ...outside].join(",") || "<pending>";
}

function servicePorts(service: KubeObject): string {
  const ports = maps(service, "spec.ports").map(
    (port) =>
      `${textAt(port, "port")}${port["nodePort"] === undefined ? "" : `:${textAt(port, "nodePort")}`}/${textAt(port, "protocol") || "TCP"}`,
  );
  return ports.join(",") || NONE;
}

const SHOWN = 3;
const firstOf = (all: readonly unknown[]): string =>
  `${all.slice(0, SHOWN).join(",")}${all.length > SHOWN ? ` + ${all.length - SHOWN} more...` : ""}`;

function endpoints(object: KubeObject): string {
  const all = maps(object, "subsets").flatMap((subset) => {
    const ports = maps(subset, "ports");
    const addresses = maps(subset, "addresses").map((one) => textAt(one, "ip"));
    return ports.length === 0
      ? addresses
      : ports.flatMap((port) => addresses.map((ip) => `${ip.includes(":") ? `[${ip}]` : ip}:${textAt(port, "port")}`));
  });
  return firstOf(all) || NONE;
}

/** The current and target values of an autoscaler's metrics. */
function metricTargets(scaler: KubeObject): string {
  const current = maps(scaler, "status.currentMetrics");
  const all = maps(scaler, "spec.metrics").map((metric, index) => {
    const source = Object.keys(metric).find((key) => key !== "type") ?? "";
    const now = (what: string): string => textAt(current[index], `${source}.current.${what}`);
    const each = textAt(metric, `${source}.target.averageValue`);
    const ofResource = source === "resource" || source === "containerResource";
    if (ofResource) {
      const use = textAt(metric, `${source}.target.averageUtilization`);
      const percent = now("averageUtilization");
      return `${textAt(metric, `${source}.name`)}: ${each === "" ? `${percent === "" ? UNKNOWN : `${percent}%`}/${use === "" ? "<auto>" : `${use}%`}` : `${now("averageValue") || UNKNOWN}/${each}`}`;
    }
    if (each === "") return `${now("value") || UNKNOWN}/${textAt(metric, `${source}.target.value`)}`;
    return `${now("averageValue") || UNKNOWN}/${each}${source === "pods" ? "" : " (avg)"}`;
  });
  if (all.length === 0) return NONE;
  return all.length > 2 ? `${all.slice(0, 2).join(", ")} + ${all.length - 2} more...` : all.join(", ");
}

function hosts(ingress: KubeObject): string {
  const rules = maps(ingress, "spec.rules");
  const named = rules
    .slice(0, SHOWN)
    .map((rule) => textAt(rule, "host"))
    .filter((host) => host !== "");
  if (named.length === 0) return "*";
  return `${named.join(",")}${rules.length > SHOWN ? ` + ${rules.length - SHOWN} more...` : ""}`;
}

function classParameters(ingressClass: KubeObject): string {
  const given = at(ingressClass, "spec.parameters");
  if (!isPlainObject(given)) return NONE;
  const group = textAt(given, "apiGroup");
  return `${textAt(given, "kind")}${group === "" ? "" : `.${group}`}/${textAt(given, "name")}`;
}

function componentCell(what: "status" | "message" | "error") {
  return (component: KubeObject): string => {
    const healthy = maps(component, "conditions").find((one) => one["type"] === "Healthy");
    if (what !== "status") return textAt(healthy, what);
    return healthy === undefined ? "Unknown" : healthy["status"] === "True" ? "Healthy" : "Unhealthy";
  };
}

const role = (object: KubeObject): string => `${textAt(object, "roleRef.kind")}/${textAt(object, "roleRef.name")}`;
const subjects =
  (kind: string) =>
  (object: KubeObject): string =>
    maps(object, "subjects")
      .filter((one) => one["kind"] === kind)
      .map((one) =>
        kind === "ServiceAccount" ? `${textAt(one, "namespace")}/${textAt(one, "name")}` : textAt(one, "name"),
      )
      .join(", ");
const bindings: readonly Column[] = [
  NAME,
  column("Role", role),
  AGE,
  wide("Users", subjects("User")),
  wide("Groups", subjects("Group")),
  wide("ServiceAccounts", subjects("ServiceAccount")),
];
const created: Column = { name: "Created At", type: "date", cell: ({ metadata }) => metadata.creationTimestamp ?? "" };

const kernel = (node: KubeObject): string => textAt(node, "status.nodeInfo.kernelVersion") || UNKNOWN;

function kernelWithArchitecture(node: KubeObject): string {
  const architecture = textAt(node, "status.nodeInfo.architecture");
  return architecture === "" ? kernel(node) : `${kernel(node)} (${architecture})`;
}

function ingressClassName({ metadata: { name = "", annotations } }: KubeObject): string {
  return annotations?.["ingressclass.kubernetes.io/is-default-class"] === "true" ? `${name} (default)` : name;
}

function jobStatus(job: KubeObject): string {
  const is = (type: string): boolean =>
    listAt(job, "status.conditions").some(
      (one) => isPlainObject(one) && one["type"] === type && one["status"] === "True",
    );
  for (const end of ["Complete", "Failed"]) if (is(end)) return end;
  if (job.metadata.deletionTimestamp !== undefined) return "Terminating";
  return ["Suspended", "FailureTarget", "SuccessCriteriaMet"].find(is) ?? "Running";
}

function completions(job: KubeObject): string {
  const [done, parallel] = [numberAt(job, "status.succeeded", 0), numberAt(job, "spec.parallelism", 0)];
  const wanted = at(job, "spec.completions");
  return `${done}/${typeof wanted === "number" ? wanted : parallel > 1 ? `1 of ${parallel}` : 1}`;
}

function duration(job: KubeObject, now: number): string {
  const start = Date.parse(textAt(job, "status.startTime"));
  if (Number.isNaN(start)) return "";
  const end = Date.parse(textAt(job, "status.completionTime"));
  return humanDuration(Math.floor(((Number.isNaN(end) ? now : end) - start) / 1000));
}

function lastSeen(event: KubeObject, now: number): string {
  return age(
    textAt(event, "series.lastObservedTime") ||
      textAt(event, "lastTimestamp") ||
      textAt(event, "eventTime") ||
      textAt(event, "firstTimestamp"),
    now,
  );
}

const involved = (event: KubeObject): string =>
  `${textAt(event, "involvedObject.kind").toLowerCase()}/${textAt(event, "involvedObject.name")}`;
const source = (event: KubeObject): string =>
  [
    textAt(event, "source.component") || textAt(event, "reportingComponent"),
    textAt(event, "source.host") || textAt(event, "reportingInstance"),
  ]
    .filter((one) => one !== "")
    .join(", ");

/** By "plural.group". */
export const PRINTERS: Readonly<Record<string, readonly Column[]>> = {
  pods: [
    NAME,
    column("Ready", readyContainers),
    column("Status", podStatus),
    column("Restarts", restarts),
    AGE,
    wideText("IP", "status.podIP"),
    wideText("Node", "spec.nodeName"),
    wideText("Nominated Node", "status.nominatedNodeName"),
    wide("Readiness Gates", readinessGates),
  ],
  "deployments.apps": [
    NAME,
    ready("status.readyReplicas", "spec.replicas"),
    count("Up-to-date", "status.updatedReplicas", "string"),
    count("Available", "status.availableReplicas", "string"),
    AGE,
    containers,
    images,
    selectorColumn,
  ],
  "replicasets.apps": [
    NAME,
    count("Desired", "spec.replicas"),
    count("Current", "status.replicas"),
    count("Ready", "status.readyReplicas"),
    AGE,
    containers,
    images,
    selectorColumn,
  ],
  replicationcontrollers: [
    NAME,
    count("Desired", "spec.replicas"),
    count("Current", "status.replicas"),
    count("Ready", "status.readyReplicas"),
    AGE,
    containers,
    images,
    wide("Selector", (one) => pairs(at(one, "spec.selector"))),
  ],
  podtemplates: [
    NAME,
    ...["name", "image"].map((field) =>
      column(field === "name" ? "Containers" : "Images", (template) =>
        maps(template, "template.spec.containers")
          .map((one) => textAt(one, field))
          .join(","),
      ),
    ),
    column("Pod Labels", (template) => pairs(at(template, "template.metadata.labels"))),
  ],
  "statefulsets.apps": [NAME, ready("status.readyReplicas", "spec.replicas"), AGE, containers, images],
  "daemonsets.apps": [
    NAME,
    ...(["Desired", "Current", "Ready", "Up-to-date", "Available"] as const).map((name, index) =>
      count(
        name,
        `status.${["desiredNumberScheduled", "currentNumberScheduled", "numberReady", "updatedNumberScheduled", "numberAvailable"][index]!}`,
      ),
    ),
    column("Node Selector", (object) => pairs(at(object, "spec.template.spec.nodeSelector"))),
    AGE,
    containers,
    images,
    selectorColumn,
  ],
  "controllerrevisions.apps": [
    NAME,
    column("Controller", ({ metadata }) => {
      const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
      return owner === undefined
        ? NONE
        : `${owner.kind.toLowerCase()}.${owner.apiVersion.split("/")[0]!}/${owner.name}`;
    }),
    count("Revision", "revision"),
    AGE,
  ],
  "jobs.batch": [
    NAME,
    column("Status", jobStatus),
    column("Completions", completions),
    column("Duration", duration),
    AGE,
    containers,
    images,
    selectorColumn,
  ],
  "cronjobs.batch": [
    NAME,
    text("Schedule", "spec.schedule"),
    text("Timezone", "spec.timeZone"),
    { name: "Suspend", type: "boolean", cell: (job) => (at(job, "spec.suspend") === true ? "True" : "False") },
    size("Active", "integer", "status.active"),
    column("Last Schedule", (job, now) =>
      textAt(job, "status.lastScheduleTime") === "" ? NONE : age(textAt(job, "status.lastScheduleTime"), now),
    ),
    AGE,
    ...podColumns("spec.jobTemplate.spec"),
  ],
  namespaces: [NAME, text("Status", "status.phase"), AGE],
  nodes: [
    NAME,
    column("Status", nodeStatus),
    column("Roles", nodeRoles),
    AGE,
    text("Version", "status.nodeInfo.kubeletVersion", ""),
    wide("Internal-IP", nodeAddress("InternalIP")),
    wide("External-IP", nodeAddress("ExternalIP")),
    wideText("OS-Image", "status.nodeInfo.osImage", "<unknown>"),
    { ...wide("Kernel-Version", kernel), until: "kernelArchitecture" },
    { ...wide("Kernel-Version", kernelWithArchitecture), since: "kernelArchitecture" },
    wideText("Container-Runtime", "status.nodeInfo.containerRuntimeVersion", "<unknown>"),
  ],
  services: [
    NAME,
    text("Type", "spec.type"),
    text("Cluster-IP", "spec.clusterIP"),
    column("External-IP", externalIp),
    column("Port(s)", servicePorts),
    AGE,
    wide("Selector", (service) => pairs(at(service, "spec.selector"))),
  ],
  componentstatuses: [
    NAME,
    column("Status", componentCell("status")),
    column("Message", componentCell("message")),
    column("Error", componentCell("error")),
  ],
  "horizontalpodautoscalers.autoscaling": [
    NAME,
    column(
      "Reference",
      (scaler) => `${textAt(scaler, "spec.scaleTargetRef.kind")}/${textAt(scaler, "spec.scaleTargetRef.name")}`,
    ),
    column("Targets", metricTargets),
    text("MinPods", "spec.minReplicas", "<unset>"),
    count("MaxPods", "spec.maxReplicas", "string"),
    count("Replicas", "status.currentReplicas", "string"),
    AGE,
  ],
  "ingresses.networking.k8s.io": [
    NAME,
    text("Class", "spec.ingressClassName"),
    column("Hosts", hosts),
    column("Address", (ingress) =>
      maps(ingress, "status.loadBalancer.ingress")
        .map((one) => textAt(one, "ip") || textAt(one, "hostname"))
        .join(","),
    ),
    column("Ports", (ingress) => (listAt(ingress, "spec.tls").length > 0 ? "80, 443" : "80")),
    AGE,
  ],
  "ingressclasses.networking.k8s.io": [
    { ...NAME, cell: ingressClassName },
    text("Controller", "spec.controller", ""),
    column("Parameters", classParameters),
    AGE,
  ],
  "networkpolicies.networking.k8s.io": [
    NAME,
    column("Pod-Selector", (policy) => selector(policy, "spec.podSelector")),
    AGE,
  ],
  endpoints: [NAME, column("Endpoints", endpoints), AGE],
  "endpointslices.discovery.k8s.io": [
    NAME,
    text("AddressType", "addressType"),
    column("Ports", (slice) => firstOf(maps(slice, "ports").map((port) => textAt(port, "port"))) || "<unset>"),
    column(
      "Endpoints",
      (slice) => firstOf(maps(slice, "endpoints").flatMap((one) => listAt(one, "addresses"))) || "<unset>",
    ),
    AGE,
  ],
  configmaps: [NAME, size("Data", "string", "data", "binaryData"), AGE],
  secrets: [NAME, text("Type", "type"), size("Data", "string", "data"), AGE],
  serviceaccounts: [NAME, { ...size("Secrets", "string", "secrets"), until: "noSecretsColumn" }, AGE],
  "roles.rbac.authorization.k8s.io": [NAME, created],
  "clusterroles.rbac.authorization.k8s.io": [NAME, created],
  "rolebindings.rbac.authorization.k8s.io": bindings,
  "clusterrolebindings.rbac.authorization.k8s.io": bindings,
  "leases.coordination.k8s.io": [NAME, text("Holder", "spec.holderIdentity", ""), AGE],
  events: [
    column("Last Seen", lastSeen),
    text("Type", "type", ""),
    text("Reason", "reason", ""),
    column("Object", involved),
    wideText("Subobject", "involvedObject.fieldPath", ""),
    wide("Source", source),
    column("Message", (event) => textAt(event, "message").trim()),
    wide("First Seen", (event, now) => age(textAt(event, "firstTimestamp") || textAt(event, "eventTime"), now)),
    wide("Count", (event) => numberAt(event, "series.count", 0) || numberAt(event, "count", 1)),
    { ...NAME, wide: true },
  ],
  "customresourcedefinitions.apiextensions.k8s.io": [NAME, created],
  persistentvolumes: [
    ...[
      NAME,
      text("Capacity", "spec.capacity.storage", "0"),
      column("Access Modes", (volume) => accessModes(volume, "spec.accessModes")),
      text("Reclaim Policy", "spec.persistentVolumeReclaimPolicy", ""),
      phase,
    ],
    ...[
      column("Claim", (volume) =>
        at(volume, "spec.claimRef") === undefined
          ? ""
          : `${textAt(volume, "spec.claimRef.namespace")}/${textAt(volume, "spec.claimRef.name")}`,
      ),
      storageClass,
    ],
    ...[
      text("VolumeAttributesClass", "spec.volumeAttributesClassName", "<unset>"),
      text("Reason", "status.reason", ""),
      AGE,
      wideText("VolumeMode", "spec.volumeMode", "<unset>"),
    ],
  ],
  persistentvolumeclaims: [
    ...[
      NAME,
      phase,
      text("Volume", "spec.volumeName", ""),
      column("Capacity", (claim) =>
        textAt(claim, "spec.volumeName") === "" ? "" : textAt(claim, "status.capacity.storage") || "0",
      ),
    ],
    ...[
      column("Access Modes", (claim) =>
        textAt(claim, "spec.volumeName") === "" ? "" : accessModes(claim, "status.accessModes"),
      ),
      storageClass,
    ],
    ...[
      text("VolumeAttributesClass", "spec.volumeAttributesClassName", "<unset>"),
      AGE,
      wideText("VolumeMode", "spec.volumeMode", "<unset>"),
    ],
  ],
  "storageclasses.storage.k8s.io": [
    { ...NAME, cell: storageClassName },
    text("Provisioner", "provisioner", ""),
    text("ReclaimPolicy", "reclaimPolicy", ""),
    text("VolumeBindingMode", "volumeBindingMode", ""),
    { ...yesOrNo("AllowVolumeExpansion", "allowVolumeExpansion"), type: "string" },
    AGE,
  ],
  "csidrivers.storage.k8s.io": [
    ...[
      NAME,
      yesOrNo("AttachRequired", "spec.attachRequired"),
      yesOrNo("PodInfoOnMount", "spec.podInfoOnMount"),
      yesOrNo("StorageCapacity", "spec.storageCapacity"),
    ],
    ...[
      column(
        "TokenRequests",
        (one) =>
          maps(one, "spec.tokenRequests")
            .map((request) => textAt(request, "audience"))
            .join(",") || "<unset>",
      ),
      yesOrNo("RequiresRepublish", "spec.requiresRepublish"),
    ],
    ...[column("Modes", (one) => listAt(one, "spec.volumeLifecycleModes").join(",")), AGE],
  ],
  "csinodes.storage.k8s.io": [NAME, size("Drivers", "integer", "spec.drivers"), AGE],
  "volumeattachments.storage.k8s.io": [
    ...[
      NAME,
      { ...text("Attacher", "spec.attacher", ""), format: "name" as const },
      text("PV", "spec.source.persistentVolumeName", ""),
      text("Node", "spec.nodeName", ""),
    ],
    ...[yesOrNo("Attached", "status.attached"), AGE],
  ],
  "priorityclasses.scheduling.k8s.io": [
    NAME,
    count("Value", "value"),
    yesOrNo("Global-Default", "globalDefault"),
    AGE,
    text("PreemptionPolicy", "preemptionPolicy", ""),
  ],
  "poddisruptionbudgets.policy": [
    NAME,
    text("Min Available", "spec.minAvailable", "N/A"),
    text("Max Unavailable", "spec.maxUnavailable", "N/A"),
    count("Allowed Disruptions", "status.disruptionsAllowed"),
    AGE,
  ],
  limitranges: [NAME, { name: "Created At", type: "date", cell: ({ metadata }) => metadata.creationTimestamp ?? "" }],
  resourcequotas: [
    NAME,
    { ...AGE, until: "quotaAgeLast" },
    column("Request", quotaUse(false)),
    column("Limit", quotaUse(true)),
    { ...AGE, since: "quotaAgeLast" },
  ],
  "certificatesigningrequests.certificates.k8s.io": [
    NAME,
    AGE,
    text("SignerName", "spec.signerName"),
    text("Requestor", "spec.username", ""),
    column("RequestedDuration", (request) =>
      at(request, "spec.expirationSeconds") === undefined
        ? NONE
        : humanDuration(numberAt(request, "spec.expirationSeconds", 0)),
    ),
    column("Condition", requestState),
  ],
  "mutatingwebhookconfigurations.admissionregistration.k8s.io": WEBHOOKS,
  "validatingwebhookconfigurations.admissionregistration.k8s.io": WEBHOOKS,
  "runtimeclasses.node.k8s.io": [NAME, text("Handler", "handler", ""), AGE],
  "apiservices.apiregistration.k8s.io": [
    NAME,
    column("Service", (one) =>
      at(one, "spec.service") === undefined
        ? "Local"
        : `${textAt(one, "spec.service.namespace")}/${textAt(one, "spec.service.name")}`,
    ),
    column("Available", availability),
    AGE,
  ],
};
