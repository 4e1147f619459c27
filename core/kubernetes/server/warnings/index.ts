/**
 * Warnings for accepted objects with deprecated or ineffective fields (each strategy's WarningsOnCreate and
 * WarningsOnUpdate).
 */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import { checkPair, TlsError } from "../../../base/tls/tls-info.ts";
import type { KubeObject } from "../../schema/index.ts";
import { amountIn, amountText } from "../objects/amounts.ts";
import { at, isPlainObject, listAt, sameJson, textAt } from "../objects/kube-object.ts";
import { type ServedType, typeName } from "../served-type.ts";
import {
  annotationsIn,
  claimSpec,
  driversIn,
  itemsOf,
  keysIn,
  labelAdvice,
  NODE_LABELS,
  nodeTerm,
  OLD_DRIVERS,
  type Warnings,
} from "./fields.ts";
import { objectNotices } from "./lab-notices.ts";
import { podWarnings } from "./pod.ts";
import { serviceWarnings } from "./service.ts";

/** @param old undefined for a create */
type Warn = (object: KubeObject, old: KubeObject | undefined, release: string) => Warnings;

const CLASS_ANNOTATION = {
  "volume.beta.kubernetes.io/storage-class": 'deprecated since v1.8; use "storageClassName" attribute instead',
};
const STANDARD_FINALIZERS = ["kubernetes", "orphan", "foregroundDeletion"];

const annotated = (object: KubeObject | undefined, key: string): boolean =>
  object?.metadata.annotations?.[key] !== undefined;

function* hostName({ metadata: { name = "" } }: KubeObject, usedIn: string): Warnings {
  const faults = [
    ...(name.length > 63 ? ["must be no more than 63 characters"] : []),
    ...(name.includes(".") ? ["must not contain dots"] : []),
  ];
  if (faults.length > 0)
    yield `metadata.name: this is used in ${usedIn}, which can result in surprising behavior; a DNS label is recommended: [${faults.join(" ")}]`;
}

/** An update that leaves the spec unchanged, such as a new label, gets no warning. */
function template(object: KubeObject, old: KubeObject | undefined, path = "spec.template"): Warnings {
  return old !== undefined && old.metadata.generation === object.metadata.generation
    ? []
    : podWarnings(at(object, path), path);
}

/** @param path of the pod template */
const workload =
  (path?: string): Warn =>
  (object, old) => [
    ...(old === undefined ? hostName(object, "Pod names and hostnames") : []),
    ...template(object, old, path),
  ];

function* finalizers({ metadata }: KubeObject, old: KubeObject | undefined): Warnings {
  const added = (metadata.finalizers ?? []).filter((name) => old?.metadata.finalizers?.includes(name) !== true);
  for (const name of added.sort()) {
    const lacking = name.includes(".") ? " including a path (/)" : "";
    if (!name.includes("/") && !STANDARD_FINALIZERS.includes(name))
      yield `metadata.finalizers: "${name}": prefer a domain-qualified finalizer name${lacking} to avoid accidental conflicts with other finalizer writers`;
  }
}

const WARNINGS: Readonly<Record<string, Warn>> = {
  pods: (pod, old) => (old === undefined ? [...hostName(pod, "the Pod's hostname"), ...podWarnings(pod, "")] : []),
  replicationcontrollers: workload(),
  "deployments.apps": workload(),
  "replicasets.apps": workload(),
  "jobs.batch": workload(),
  "cronjobs.batch": workload("spec.jobTemplate.spec.template"),
  "daemonsets.apps": (set, old) =>
    sameJson(at(set, "spec.template"), at(old, "spec.template")) ? [] : template(set, old),
  *"statefulsets.apps"(set, old) {
    yield* template(set, old);
    for (const [claim, path] of itemsOf(set, "spec.volumeClaimTemplates", ""))
      yield* claimSpec(at(claim, "spec"), old === undefined ? path : `${path}.Spec`);
  },
  services: (service, _, release) => serviceWarnings(service, release),
  *resourcequotas(quota, old) {
    if (old !== undefined) return;
    const hard = at(quota, "spec.hard");
    for (const resource of ["cpu", "memory", "storage", "ephemeral-storage"]) {
      const names = [`requests.${resource}`, ...(["cpu", "memory"].includes(resource) ? [resource] : [])];
      const name = names.find((one) => amountIn(hard, one) !== undefined) ?? "";
      const [request, limit] = [amountIn(hard, name), amountIn(hard, `limits.${resource}`)];
      if (request !== undefined && limit !== undefined && request.nanos > limit.nanos)
        yield `ResourceQuota ${name} (${amountText(request)}) should be less than limits.${resource} (${amountText(limit)})`;
    }
  },
  *"csidrivers.storage.k8s.io"(driver, old, release) {
    const requests = listAt(driver, "spec.tokenRequests");
    if (
      hasChange(release, "driverTokensInSecrets") &&
      requests.length > 0 &&
      !sameJson(requests, at(old, "spec.tokenRequests")) &&
      at(driver, "spec.serviceAccountTokenInSecrets") === undefined
    )
      yield "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes";
  },
  *"ingresses.networking.k8s.io"(ingress, old) {
    if (
      old === undefined &&
      annotated(ingress, "kubernetes.io/ingress.class") &&
      at(ingress, "spec.ingressClassName") === undefined
    )
      yield `annotation "kubernetes.io/ingress.class" is deprecated, please use 'spec.ingressClassName' instead`;
  },
  "endpointslices.discovery.k8s.io": (slice, old) =>
    old === undefined && slice["addressType"] === "FQDN" ? ["spec.addressType: FQDN endpoints are deprecated"] : [],
  secrets(secret) {
    const data = secret["data"];
    if (secret["type"] !== "kubernetes.io/tls" || !isPlainObject(data)) return [];
    const bytes = (name: string): Buffer => Buffer.from(typeof data[name] === "string" ? data[name] : "", "base64");
    try {
      checkPair({ cert: bytes("tls.crt"), key: bytes("tls.key") });
      return [];
    } catch (error) {
      if (error instanceof TlsError) return [error.message];
      throw error;
    }
  },
  *serviceaccounts(account, old) {
    const key = "kubernetes.io/enforce-mountable-secrets";
    if (!annotated(old, key))
      yield* annotationsIn(account, "", {
        [key]: "deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets",
      });
  },
  nodes: (node) =>
    keysIn(
      node["spec"],
      { externalID: "this field is deprecated, and is unused by Kubernetes" },
      (field) => `spec.${field}`,
    ),
  persistentvolumeclaims: (claim) => [
    ...annotationsIn(claim, "", CLASS_ANNOTATION),
    ...claimSpec(claim["spec"], "spec"),
  ],
  *persistentvolumes(volume) {
    yield* annotationsIn(volume, "", {
      ...CLASS_ANNOTATION,
      "volume.beta.kubernetes.io/mount-options": 'deprecated since v1.31; use "mountOptions" attribute instead',
    });
    if (textAt(volume, "spec.persistentVolumeReclaimPolicy") === "Recycle")
      yield "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.";
    for (const [term, path] of itemsOf(volume, "spec.nodeAffinity.required.nodeSelectorTerms", ""))
      yield* nodeTerm(term, path);
    yield* driversIn(volume["spec"], "spec", OLD_DRIVERS);
  },
  *"storageclasses.storage.k8s.io"(storageClass) {
    for (const [expression, path] of itemsOf(storageClass, "allowedTopologies", "").flatMap(([one, here]) =>
      itemsOf(one, "matchLabelExpressions", here),
    )) {
      const advice = labelAdvice(textAt(expression, "key"));
      if (advice !== undefined) yield `${path}.key: ${advice}`;
    }
  },
  "csistoragecapacities.storage.k8s.io": (capacity) => [
    ...nodeTerm(capacity["nodeTopology"], "nodeTopology"),
    ...keysIn(at(capacity, "nodeTopology.matchLabels"), NODE_LABELS, (key) => `nodeTopology.matchLabels.${key}`),
  ],
  "runtimeclasses.node.k8s.io": (runtime) =>
    keysIn(at(runtime, "scheduling.nodeSelector"), NODE_LABELS, () => "scheduling.nodeSelector"),
};

/** The warnings for a valid object. */
export function warningsOf(
  type: ServedType,
  object: KubeObject,
  old: KubeObject | undefined,
  release: string,
): Warnings {
  if (type.custom) return finalizers(object, old);
  return [...(WARNINGS[typeName(type)]?.(object, old, release) ?? []), ...objectNotices(type.kind, object, old)];
}

/** The warning for any request to a deprecated resource. */
export function deprecationOf(type: ServedType, release: string): string[] {
  return typeName(type) === "endpoints" && hasChange(release, "endpointsDeprecated")
    ? ["v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"]
    : [];
}
