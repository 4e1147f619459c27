/**
 * Per-kind fields that the API server sets before it stores an object (kubernetes pkg/registry, each strategy.go). Pure:
 * logic that needs other objects is in admission/.
 */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { jobLabels, type KubeObject, MIRROR } from "../../schema/index.ts";
import { labelJob, nameClaims } from "../conversion/filled-forms.ts";
import { isPlainObject, type JsonMap, listAt, sameJson, textAt } from "../objects/kube-object.ts";
import { type ServedType, typeName } from "../served-type.ts";

interface Strategy {
  /** normalizes the request to its stored form; the client owns the resulting fields too */
  read?(object: KubeObject): void;
  create?(object: KubeObject): void;
  update?(object: KubeObject, old: KubeObject): void;
}

/** Returns a nested map for in-place changes, and creates it if it is missing. */
export function part(object: JsonMap, name: string): JsonMap {
  const found = object[name];
  if (isPlainObject(found)) return found;
  const made: JsonMap = {};
  object[name] = made;
  return made;
}

const EVICTED_AFTER_S = 300;

export function qosClass(pod: KubeObject): string {
  const containers = [...listAt(pod, "spec.containers"), ...listAt(pod, "spec.initContainers")];
  const amounts = (container: unknown, which: string): JsonMap => {
    const found =
      isPlainObject(container) && isPlainObject(container["resources"]) ? container["resources"][which] : undefined;
    return isPlainObject(found) ? found : {};
  };
  const sizes = containers.map((container) => ({
    limits: amounts(container, "limits"),
    requests: amounts(container, "requests"),
  }));
  if (sizes.every(({ limits, requests }) => Object.keys(limits).length === 0 && Object.keys(requests).length === 0))
    return "BestEffort";
  const guaranteed = sizes.every(({ limits, requests }) =>
    ["cpu", "memory"].every(
      (name) => limits[name] !== undefined && sameJson(limits[name], requests[name] ?? limits[name]),
    ),
  );
  return guaranteed ? "Guaranteed" : "Burstable";
}

/** Whether the pod is the mirror of a kubelet's static pod. */
export function isMirror({ metadata }: KubeObject): boolean {
  return metadata.annotations?.[MIRROR] !== undefined;
}

/** The admission plugin DefaultTolerationSeconds. */
export function addDefaultTolerations(pod: KubeObject): void {
  const spec = part(pod, "spec");
  const tolerations = listAt(spec, "tolerations").filter(isPlainObject);
  for (const key of ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"]) {
    // an empty key or effect matches all
    if (
      !tolerations.some(
        (one) => [key, ""].includes(textAt(one, "key")) && ["NoExecute", ""].includes(textAt(one, "effect")),
      )
    )
      tolerations.push({ key, operator: "Exists", effect: "NoExecute", tolerationSeconds: EVICTED_AFTER_S });
  }
  spec["tolerations"] = tolerations;
}

const pods: Strategy = {
  update: addDefaultTolerations,
  create(pod) {
    const spec = part(pod, "spec");
    if (Number(spec["terminationGracePeriodSeconds"]) < 0) spec["terminationGracePeriodSeconds"] = 1;
    const gated = {
      type: "PodScheduled",
      status: "False",
      lastProbeTime: null,
      lastTransitionTime: pod.metadata.creationTimestamp,
      reason: "SchedulingGated",
      message: "Scheduling is blocked due to non-empty scheduling gates",
    };
    pod["status"] = {
      phase: "Pending",
      qosClass: qosClass(pod),
      ...(listAt(spec, "schedulingGates").length > 0 && { conditions: [gated] }),
    };
  },
};

const namespaces: Strategy = {
  create(namespace) {
    part(namespace, "spec")["finalizers"] = ["kubernetes"];
    namespace["status"] = { phase: "Active" };
    namespace.metadata.labels = {
      ...namespace.metadata.labels,
      "kubernetes.io/metadata.name": namespace.metadata.name ?? "",
    };
  },
  update(namespace, old) {
    namespace["spec"] = old["spec"];
    namespace.metadata.labels = {
      ...namespace.metadata.labels,
      "kubernetes.io/metadata.name": namespace.metadata.name ?? "",
    };
  },
};

function takeStringData(secret: KubeObject): void {
  if (isPlainObject(secret["stringData"])) {
    const data = part(secret, "data");
    for (const [key, value] of Object.entries(secret["stringData"]))
      data[key] = Buffer.from(String(value)).toString("base64");
  }
  delete secret["stringData"];
}

const services: Strategy = {
  create(service) {
    service["status"] = { loadBalancer: {} };
  },
  update(service, old) {
    const spec = part(service, "spec");
    const before = isPlainObject(old["spec"]) ? old["spec"] : {};
    if (spec["type"] === "ExternalName") {
      for (const field of [
        "clusterIP",
        "clusterIPs",
        "ipFamilies",
        "ipFamilyPolicy",
        "internalTrafficPolicy",
        "externalTrafficPolicy",
      ])
        delete spec[field];
      for (const port of listAt(spec, "ports").filter(isPlainObject)) delete port["nodePort"];
      return;
    }
    // allocated values are kept even if an applied manifest omits them
    for (const field of ["clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"]) spec[field] ??= before[field];
    const ports = listAt(before, "ports").filter(isPlainObject);
    for (const port of listAt(spec, "ports").filter(isPlainObject)) {
      const same = ports.find((one) => one["port"] === port["port"] && (one["name"] ?? "") === (port["name"] ?? ""));
      if (spec["type"] !== "ClusterIP" && same?.["nodePort"] !== undefined) port["nodePort"] ??= same["nodePort"];
    }
  },
};

/** etcd may hold objects in any version that was ever the storage version. */
function storedVersions(crd: KubeObject): unknown[] {
  const now = listAt(crd, "spec.versions").filter((one) => isPlainObject(one) && one["storage"] === true);
  return [...new Set([...listAt(crd, "status.storedVersions"), ...now.map((one) => textAt(one, "name"))])];
}

const definitions: Strategy = {
  create(crd) {
    crd["status"] = { conditions: null, acceptedNames: { plural: "", kind: "" }, storedVersions: storedVersions(crd) };
  },
  update(crd) {
    crd["status"] = { ...part(crd, "status"), storedVersions: storedVersions(crd) };
  },
};

/** No pod may be scheduled on a node until it is reported ready (admission plugin TaintNodesByCondition). */
export const NOT_READY: JsonMap = { key: "node.kubernetes.io/not-ready", effect: "NoSchedule" };

export function taintNotReady(node: KubeObject): void {
  const taints = listAt(node, "spec.taints");
  if (!taints.some((taint) => ["key", "effect"].every((field) => textAt(taint, field) === NOT_READY[field])))
    part(node, "spec")["taints"] = [...taints, { ...NOT_READY }];
}

const TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";

/** The template generation is kept in an annotation that clients cannot set. */
const daemonsets: Strategy = {
  read({ metadata }) {
    metadata.annotations = { [TEMPLATE_GENERATION]: "0", ...metadata.annotations };
  },
  create({ metadata }) {
    metadata.annotations = { ...metadata.annotations, [TEMPLATE_GENERATION]: "1" };
  },
  update(set, old) {
    const changed = !sameJson(part(set, "spec")["template"], part(old, "spec")["template"]);
    const before = Number(old.metadata.annotations?.[TEMPLATE_GENERATION] ?? 1);
    set.metadata.annotations = {
      ...set.metadata.annotations,
      [TEMPLATE_GENERATION]: String(before + (changed ? 1 : 0)),
    };
  },
};

const JOB_UID = "batch.kubernetes.io/controller-uid";

/** A Job selects its pods by its own UID, unless manualSelector is set (pkg/registry/batch/job, generateSelector). */
const jobs: Strategy = {
  create(job) {
    const spec = part(job, "spec");
    if (spec["manualSelector"] === true) return;
    const [uid, name] = [job.metadata.uid!, job.metadata.name!];
    const labels = part(part(part(spec, "template"), "metadata"), "labels");
    // another Job's labels are kept and then rejected, as happens when a Job is recreated from `get -o yaml` output
    for (const [label, value] of Object.entries(jobLabels(name, uid))) labels[label] ??= value;
    part(part(spec, "selector"), "matchLabels")[JOB_UID] ??= uid;
    labelJob(job);
  },
};

/** Volumes and claims are not deleted while in use (admission plugin StorageObjectInUseProtection). */
export function protect(object: KubeObject, finalizer: string): void {
  object.metadata.finalizers = [...new Set([...(object.metadata.finalizers ?? []), finalizer])];
}

/** Keeps dataSource and its successor dataSourceRef in sync. */
function nameSourceTwice(claim: KubeObject): void {
  const spec = part(claim, "spec");
  const source = spec["dataSource"] ?? spec["dataSourceRef"];
  if (source !== undefined && textAt(source, "namespace") === "")
    for (const field of ["dataSource", "dataSourceRef"]) spec[field] ??= structuredClone(source);
}

const STRATEGIES: Readonly<Record<string, Strategy>> = {
  pods,
  namespaces,
  services,
  secrets: { read: takeStringData },
  persistentvolumes: {
    create(volume) {
      volume["status"] = { phase: "Pending", lastPhaseTransitionTime: volume.metadata.creationTimestamp };
    },
  },
  persistentvolumeclaims: {
    update: nameSourceTwice,
    create(claim) {
      claim["status"] = { phase: "Pending" };
      nameSourceTwice(claim);
    },
  },
  "apiservices.apiregistration.k8s.io": {
    create(service) {
      const local = {
        type: "Available",
        status: "True",
        reason: "Local",
        message: "Local APIServices are always available",
      };
      service["status"] = isPlainObject(part(service, "spec")["service"])
        ? {}
        : { conditions: [{ ...local, lastTransitionTime: service.metadata.creationTimestamp }] };
    },
  },
  "daemonsets.apps": daemonsets,
  "statefulsets.apps": { read: nameClaims },
  "jobs.batch": jobs,
  "customresourcedefinitions.apiextensions.k8s.io": definitions,
};

/**
 * Metadata that increments the generation: ReplicaSets inherit a Deployment's annotations, and an EndpointSlice's
 * labels identify its Service.
 */
const ALSO_COUNTED: Readonly<Record<string, "annotations" | "labels">> = {
  "deployments.apps": "annotations",
  "endpointslices.discovery.k8s.io": "labels",
};

/** Kinds whose metadata.generation counts changes of the spec. */
function isCounted(type: ServedType, release: string): boolean {
  return (
    type.custom ||
    (typeName(type) === "pods" && hasChange(release, "podGeneration")) ||
    ["replicationcontrollers", "endpointslices"].includes(type.plural) ||
    [
      "apps",
      "batch",
      "networking.k8s.io",
      "policy",
      "scheduling.k8s.io",
      "admissionregistration.k8s.io",
      "apiextensions.k8s.io",
    ].includes(type.group)
  );
}

function hasStatus(type: ServedType): boolean {
  return type.subresources.some(({ name }) => name === "status");
}

/** The object without its metadata and status. */
function content(object: KubeObject): JsonMap {
  const { metadata: _, status: __, ...rest } = object;
  return rest;
}

export function afterRead(type: ServedType, object: KubeObject): void {
  STRATEGIES[typeName(type)]?.read?.(object);
}

/** The status is dropped on create, except when a kubelet registers its node. */
export function withoutStatus(type: ServedType, object: KubeObject): KubeObject {
  if (!hasStatus(type) || typeName(type) === "nodes") return object;
  const { status: _, ...rest } = object;
  return rest as KubeObject;
}

export function beforeCreate(type: ServedType, object: KubeObject, release: string): void {
  if (isCounted(type, release)) object.metadata.generation = 1;
  if (hasStatus(type) && typeName(type) !== "nodes" && !type.custom) object["status"] = {};
  STRATEGIES[typeName(type)]?.create?.(object);
}

/** A request changes only the part that its path addresses: the status, or everything else. */
export function keepOtherParts(type: ServedType, object: KubeObject, old: KubeObject, subresource: string): void {
  if (subresource === "binding") return;
  if (subresource === "status" || subresource === "approval") {
    const { annotations, managedFields, resourceVersion, finalizers } = object.metadata;
    const { annotations: _, ...kept } = old.metadata;
    const metadata: KubeObject["metadata"] = {
      ...kept,
      ...(annotations === undefined ? {} : { annotations }),
      ...(managedFields === undefined ? {} : { managedFields }),
      ...(finalizers === undefined ? {} : { finalizers }),
    };
    if (resourceVersion !== undefined) metadata.resourceVersion = resourceVersion;
    object.metadata = metadata;
    for (const field of Object.keys(object))
      if (!["apiVersion", "kind", "metadata", "status"].includes(field)) delete object[field];
    for (const [field, value] of Object.entries(content(old))) object[field] = value;
    return;
  }
  if (subresource === "ephemeralcontainers") {
    const wanted = listAt(object, "spec.ephemeralContainers");
    for (const field of Object.keys(object))
      if (!["apiVersion", "kind", "metadata"].includes(field)) delete object[field];
    for (const [field, value] of Object.entries(old)) if (field !== "metadata") object[field] = structuredClone(value);
    part(object, "spec")["ephemeralContainers"] = wanted;
    return;
  }
  if (subresource === "finalize") {
    object["status"] = old["status"];
    return;
  }
  if (!hasStatus(type)) return;
  if (old["status"] === undefined) delete object["status"];
  else object["status"] = old["status"];
}

/** Sets the fields that follow from an update of the main resource. */
export function beforeUpdate(type: ServedType, object: KubeObject, old: KubeObject): void {
  STRATEGIES[typeName(type)]?.update?.(object, old);
}

/** Increments the generation if the desired state has changed. */
export function countChange(type: ServedType, object: KubeObject, old: KubeObject, release: string): void {
  const also = ALSO_COUNTED[typeName(type)];
  const changed =
    !sameJson(content(object), content(old)) ||
    (also !== undefined && !sameJson(object.metadata[also] ?? {}, old.metadata[also] ?? {}));
  if (isCounted(type, release) && changed) object.metadata.generation = (old.metadata.generation ?? 0) + 1;
}
