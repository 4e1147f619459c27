/** What may not change once an object is there. */
import { isDeepStrictEqual } from "node:util";
import type { FieldError, KubeObject } from "../object.ts";
import { isObject } from "../read.ts";
import { messageOf } from "../table/registry.ts";
import { Findings, items, type Json, part } from "./findings.ts";
import { validateMetadataUpdate } from "./metadata.ts";
import { labelSelector, roleRef, strings } from "./printed.ts";
import { VOLUME_SOURCES } from "./storage.ts";

const IMMUTABLE: Readonly<Record<string, readonly string[]>> = {
  Deployment: ["spec.selector"],
  ReplicaSet: ["spec.selector"],
  DaemonSet: ["spec.selector"],
  Job: ["spec.selector", "spec.completions", "spec.template"],
  Secret: ["type"],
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
const POD_TEXT =
  "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)";
const SET_TEXT =
  "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden";

function at(object: Json, path: string): unknown {
  return path.split(".").reduce<unknown>((value, name) => (isObject(value) ? value[name] : undefined), object);
}

function same(a: unknown, b: unknown): boolean {
  return isDeepStrictEqual(a ?? null, b ?? null);
}

function without(value: Json, names: readonly string[]): Json {
  return Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name)));
}

/** The part of a pod's spec that stands once it is made. */
function fixedPart(pod: KubeObject): Json {
  const spec = without(part(pod, "spec"), ["activeDeadlineSeconds", "tolerations", "terminationGracePeriodSeconds", "schedulingGates"]);
  const imageless = (list: unknown): unknown => items(list).map((one) => without(one, ["image"]));
  return { ...spec, containers: imageless(spec["containers"]), initContainers: imageless(spec["initContainers"]) };
}

type Rule = (findings: Findings, object: KubeObject, old: KubeObject) => void;

const frozen: Rule = (findings, object, old) => {
  if (old["immutable"] !== true) return;
  for (const field of ["data", "binaryData"])
    if (!same(object[field], old[field])) findings.add("FieldValueForbidden", field, "field is immutable when `immutable` is set");
};

const RULES: Readonly<Record<string, Rule>> = {
  ConfigMap: frozen,
  Secret: frozen,
  StatefulSet: (findings, object, old) => {
    if (!same(without(part(object, "spec"), OF_STATEFUL_SET), without(part(old, "spec"), OF_STATEFUL_SET)))
      findings.add("FieldValueForbidden", "spec", SET_TEXT);
  },
  PersistentVolume: (findings, object, old) => {
    const source = ({ spec }: KubeObject): Json => Object.fromEntries(Object.entries(spec as Json).filter(([name]) => VOLUME_SOURCES.includes(name)));
    if (!same(source(object), source(old)))
      findings.add("FieldValueForbidden", "spec.persistentvolumesource", "spec.persistentvolumesource is immutable after creation");
  },
  Service: (findings, object, old) => {
    const [spec, before] = [part(object, "spec"), part(old, "spec")];
    if (spec["type"] === "ExternalName" || before["type"] === "ExternalName" || (before["clusterIP"] ?? "") === "") return;
    if (!same(spec["clusterIP"], before["clusterIP"])) findings.invalid("spec.clusterIPs[0]", strings(before["clusterIPs"]), "may not change once set");
  },
};

/** What may not change between `old` and `object`. */
export function validateUpdate(object: KubeObject, old: KubeObject): FieldError[] {
  const findings = new Findings();
  validateMetadataUpdate(findings, object, old);
  if (messageOf(object.apiVersion, object.kind) === undefined) return findings.errors;
  for (const path of IMMUTABLE[object.kind] ?? []) {
    const value = at(object, path);
    if (same(value, at(old, path))) continue;
    if (path === "roleRef") findings.invalid(path, roleRef(object), "cannot change roleRef");
    else findings.invalid(path, path === "spec.selector" && isObject(value) ? labelSelector(value) : value, "field is immutable");
  }
  RULES[object.kind]?.(findings, object, old);
  if (object.kind === "Pod" && !isDeepStrictEqual(fixedPart(object), fixedPart(old))) findings.add("FieldValueForbidden", "spec", POD_TEXT);
  return findings.errors;
}
