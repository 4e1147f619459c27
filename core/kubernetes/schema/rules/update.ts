/** Validation of updates: the fields that are immutable after creation. */
import { isDeepStrictEqual } from "node:util";
import { type FieldError, type KubeObject, MIRROR } from "../object.ts";
import { parseQuantity } from "../quantity.ts";
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { messageOf } from "../table/registry.ts";
import { Findings, items, type Json, part, texts } from "./findings.ts";
import { validateMetadataUpdate } from "./metadata.ts";
import { labelSelector, roleRef, strings } from "./printed.ts";
import { VOLUME_SOURCES } from "./storage.ts";

interface Fixed {
  readonly path: string;
  /** the field name in the error, if it differs from the path */
  readonly field?: string;
  /** the error is "Forbidden" with this message, instead of "Invalid value" */
  readonly forbidden?: string;
  /** an unset field may be set once */
  readonly later?: true;
}

const ofNode = (path: string, name: string): Fixed => ({
  path,
  later: true,
  forbidden: `node updates may not change ${name} except from "" to valid`,
});

const FIXED: Readonly<Record<string, readonly (string | Fixed)[]>> = {
  Deployment: ["spec.selector"],
  ReplicaSet: ["spec.selector"],
  DaemonSet: ["spec.selector"],
  Job: [
    "spec.selector",
    "spec.completionMode",
    "spec.podFailurePolicy",
    "spec.backoffLimitPerIndex",
    "spec.managedBy",
    "spec.successPolicy",
  ],
  Secret: ["type"],
  Node: [ofNode("spec.podCIDRs", "podCIDR"), ofNode("spec.providerID", "providerID")],
  PersistentVolume: [
    { path: "spec.volumeMode", field: "volumeMode" },
    { path: "spec.nodeAffinity", field: "nodeAffinity", later: true },
  ],
  StorageClass: ["parameters", "provisioner", "reclaimPolicy", "volumeBindingMode"],
  VolumeAttachment: ["spec"],
  CSIDriver: [{ path: "spec.attachRequired", field: "spec.attachedRequired" }, "spec.volumeLifecycleModes"],
  CSIStorageCapacity: ["nodeTopology", "storageClassName"],
  PriorityClass: [{ path: "value", forbidden: "may not be changed in an update." }, "preemptionPolicy"],
  RuntimeClass: ["handler"],
  EndpointSlice: ["addressType"],
  IngressClass: ["spec.controller"],
  RoleBinding: ["roleRef"],
  ClusterRoleBinding: ["roleRef"],
  CustomResourceDefinition: ["spec.group", "spec.scope", "spec.names.kind"],
};
const OF_STATEFUL_SET = [
  "replicas",
  "ordinals",
  "template",
  "updateStrategy",
  "persistentVolumeClaimRetentionPolicy",
  "minReadySeconds",
  "revisionHistoryLimit",
];
/** The pod spec fields that may change while the pod has scheduling gates. */
const PLACEMENT = ["nodeSelector", "affinity", "tolerations", "schedulingGates"];
const POD_TEXT =
  "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)";
const SET_TEXT =
  "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden";
const CLAIM_TEXT =
  "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims";

function at(object: Json, path: string): unknown {
  return path.split(".").reduce<unknown>((value, name) => (isPlainObject(value) ? value[name] : undefined), object);
}

function same(a: unknown, b: unknown): boolean {
  return isDeepStrictEqual(a ?? null, b ?? null);
}

function without(value: Json, names: readonly string[]): Json {
  return Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name)));
}

type Rule = (findings: Findings, object: KubeObject, old: KubeObject) => void;

function keep(
  findings: Findings,
  object: KubeObject,
  old: KubeObject,
  { path, field = path, forbidden, later }: Fixed,
): void {
  const [value, before] = [at(object, path), at(old, path)];
  if (same(value, before) || (later === true && before === undefined)) return;
  if (forbidden !== undefined) findings.forbidden(field, forbidden);
  else if (path === "roleRef") findings.invalid(field, roleRef(object), "cannot change roleRef");
  else
    findings.invalid(
      field,
      path === "spec.selector" && isPlainObject(value) ? labelSelector(value) : value,
      "field is immutable",
    );
}

const frozen: Rule = (findings, object, old) => {
  if (old["immutable"] !== true) return;
  for (const field of ["immutable", "data", "binaryData"])
    if (!same(object[field], old[field])) findings.forbidden(field, "field is immutable when `immutable` is set");
};

const pod: Rule = (findings, object, old) => {
  const [spec, before] = [part(object, "spec"), part(old, "spec")];
  const [mirror, mirrorBefore] = [object, old].map(({ metadata }) => metadata.annotations?.[MIRROR]);
  if (mirror !== mirrorBefore)
    findings.forbidden(
      `metadata.annotations[${MIRROR}]`,
      `may not ${mirrorBefore === undefined ? "add" : "remove or update"} mirror pod annotation`,
    );
  for (const list of ["containers", "initContainers"])
    if (items(spec[list]).length !== items(before[list]).length)
      return findings.forbidden(`spec.${list}`, "pod updates may not add or remove containers");
  const timeless = (of: Json): Json[] => items(of["tolerations"]).map((one) => without(one, ["tolerationSeconds"]));
  if (!timeless(before).every((one) => timeless(spec).some((other) => same(one, other))))
    findings.forbidden("spec.tolerations", "existing toleration can not be modified except its tolerationSeconds");
  const free = [
    "activeDeadlineSeconds",
    "tolerations",
    "schedulingGates",
    ...(items(before["schedulingGates"]).length > 0 ? PLACEMENT : []),
  ];
  const imageless = (list: unknown): unknown => items(list).map((one) => without(one, ["image"]));
  const fixed = (of: Json): Json => ({
    ...without(of, free),
    containers: imageless(of["containers"]),
    initContainers: imageless(of["initContainers"]),
  });
  if (!same(fixed(spec), fixed(before))) findings.forbidden("spec", POD_TEXT);
};

const job: Rule = (findings, object, old) => {
  const [spec, before] = [part(object, "spec"), part(old, "spec")];
  if (spec["completionMode"] !== "Indexed") keep(findings, object, old, { path: "spec.completions" });
  else if (spec["completions"] !== before["completions"] && spec["completions"] !== spec["parallelism"])
    findings.invalid("spec.completions", spec["completions"], "can only be modified in tandem with spec.parallelism");
  const unplaced = (of: Json): Json => without(part(part(of, "template"), "spec"), PLACEMENT);
  const waits = before["suspend"] === true && at(old, "status.startTime") === undefined;
  if (!waits) keep(findings, object, old, { path: "spec.template" });
  else if (!same(unplaced(spec), unplaced(before))) keep(findings, object, old, { path: "spec.template.spec" });
};

const claim: Rule = (findings, object, old) => {
  const before = part(old, "spec");
  const free = ["volumeName", "storageClassName"].filter((name) => before[name] === undefined);
  if (at(old, "status.phase") === "Bound") free.push("resources");
  if (!same(without(part(object, "spec"), free), without(before, free))) findings.forbidden("spec", CLAIM_TEXT);
  const size = (of: Json, path: string): bigint => parseQuantity(String(at(of, path) ?? 0))?.nanos ?? 0n;
  const field = "spec.resources.requests.storage";
  // a request above the current capacity may be reduced again
  if (size(object, field) < size(old, field) && size(object, field) <= size(old, "status.capacity.storage"))
    findings.forbidden(field, "field can not be less than status.capacity");
  keep(findings, object, old, { path: "spec.volumeMode", field: "volumeMode" });
};

const RULES: Readonly<Record<string, Rule>> = {
  ConfigMap: frozen,
  Secret: frozen,
  Pod: pod,
  Job: job,
  PersistentVolumeClaim: claim,
  ResourceQuota: (findings, object, old) => {
    if (!same(new Set(texts(at(object, "spec.scopes"))), new Set(texts(at(old, "spec.scopes")))))
      keep(findings, object, old, { path: "spec.scopes" });
  },
  StatefulSet: (findings, object, old) => {
    if (!same(without(part(object, "spec"), OF_STATEFUL_SET), without(part(old, "spec"), OF_STATEFUL_SET)))
      findings.forbidden("spec", SET_TEXT);
  },
  PersistentVolume: (findings, object, old) => {
    const source = ({ spec }: KubeObject): Json =>
      Object.fromEntries(Object.entries(spec as Json).filter(([name]) => VOLUME_SOURCES.includes(name)));
    if (!same(source(object), source(old)))
      findings.forbidden("spec.persistentvolumesource", "spec.persistentvolumesource is immutable after creation");
  },
  Service: (findings, object, old) => {
    const [spec, before] = [part(object, "spec"), part(old, "spec")];
    if (spec["type"] === "ExternalName" || before["type"] === "ExternalName" || (before["clusterIP"] ?? "") === "")
      return;
    if (!same(spec["clusterIP"], before["clusterIP"]))
      findings.invalid("spec.clusterIPs[0]", strings(before["clusterIPs"]), "may not change once set");
    if (spec["healthCheckNodePort"] !== undefined)
      keep(findings, object, old, { path: "spec.healthCheckNodePort", later: true, forbidden: "field is immutable" });
  },
};

/** Reports changes to immutable fields between `old` and `object`. */
export function validateUpdate(object: KubeObject, old: KubeObject): FieldError[] {
  const findings = new Findings();
  validateMetadataUpdate(findings, object, old);
  if (messageOf(object.apiVersion, object.kind) === undefined) return findings.errors;
  for (const fixed of FIXED[object.kind] ?? [])
    keep(findings, object, old, typeof fixed === "string" ? { path: fixed } : fixed);
  RULES[object.kind]?.(findings, object, old);
  return findings.errors;
}
