/** Validation of node taints, PodDisruptionBudgets, LimitRanges and ResourceQuotas. */
import type { KubeObject } from "../object.ts";
import { type Findings, items, missing, part, qualified, texts } from "./findings.ts";
import { EFFECTS } from "./pod.ts";
import { validateSelector } from "./selectors.ts";
import { share } from "./workloads.ts";

const SCOPES = [
  "Terminating",
  "NotTerminating",
  "BestEffort",
  "NotBestEffort",
  "PriorityClass",
  "CrossNamespacePodAffinity",
];

export function node(findings: Findings, object: KubeObject): void {
  const taints = items(part(object, "spec")["taints"]);
  for (const [index, taint] of taints.entries()) {
    // Kubernetes reports taints under their former path
    const path = `metadata.taints[${index}]`;
    const { key, value = "", effect } = taint;
    qualified(findings, `${path}.key`, key);
    findings.name(`${path}.value`, value, "labelValue");
    findings.given(path, taint, "effect");
    findings.oneOf(`${path}.effect`, effect, EFFECTS);
    if (!taints.slice(0, index).some((other) => other["key"] === key && other["effect"] === effect)) continue;
    const printed = { Key: key, Value: value, Effect: effect, TimeAdded: null };
    findings.duplicate(path, printed, "taints must be unique by key and effect pair");
  }
}

export function budget(findings: Findings, object: KubeObject): void {
  const spec = part(object, "spec");
  for (const name of ["minAvailable", "maxUnavailable"]) share(findings, `spec.${name}`, spec[name]);
  validateSelector(findings, "spec.selector", part(spec, "selector"));
}

export function limitRange(findings: Findings, object: KubeObject): void {
  const limits = items(part(object, "spec")["limits"]);
  for (const [index, one] of limits.entries()) {
    const path = `spec.limits[${index}]`;
    const type = String(one["type"] ?? "");
    const before = findings.errors.length;
    qualified(findings, `${path}.type`, type);
    if (
      findings.errors.length === before &&
      !type.includes("/") &&
      !["Pod", "Container", "PersistentVolumeClaim"].includes(type)
    )
      findings.invalid(`${path}.type`, type, "must be a standard limit type or fully qualified");
    if (
      type === "PersistentVolumeClaim" &&
      missing(part(one, "min"), "storage") &&
      missing(part(one, "max"), "storage")
    )
      findings.required(
        `${path}.limits`,
        "either minimum or maximum storage value is required, but neither was provided",
      );
  }
  findings.distinct(
    limits.map(({ type }) => type),
    (index) => `spec.limits[${index}].type`,
  );
}

export function quota(findings: Findings, object: KubeObject): void {
  const scopes = texts(part(object, "spec")["scopes"]);
  if (scopes.some((one) => !SCOPES.includes(one))) findings.invalid("spec.scopes", scopes, "unsupported scope");
}
