/** Validation of object metadata (apimachinery pkg/api/validation/objectmeta.go). */
import { isDeepStrictEqual } from "node:util";
import type { KubeObject } from "../object.ts";
import { groupOf } from "../table/registry.ts";
import { type Findings, part, qualified, validateLabels } from "./findings.ts";

const FINALIZERS = ["kubernetes", "orphan", "foregroundDeletion"];
/**
 * In these groups, a finalizer must be a standard one or have a domain and a path. Other groups accept any name, such
 * as `resources-finalizer.argocd.argoproj.io`.
 */
const STRICT_GROUPS =
  /^(|apps|batch|autoscaling|(certificates|discovery|events|networking|node|rbac\.authorization|scheduling|storage)\.k8s\.io)$/;
const FIXED = ["name", "namespace", "uid", "creationTimestamp", "deletionTimestamp"] as const;

function nameIs(findings: Findings, object: KubeObject, name: string): void {
  const field = "metadata.name";
  // names in these groups are path segments, and clients name an event after its involved object
  if (
    ["rbac.authorization.k8s.io", "certificates.k8s.io", "apiregistration.k8s.io", "policy"].includes(
      groupOf(object.apiVersion).group,
    )
  ) {
    if (name === "." || name === "..") findings.invalid(field, name, `may not be '${name}'`);
    else if (/[/%]/.test(name)) findings.invalid(field, name, `may not contain '${name.includes("/") ? "/" : "%"}'`);
  } else if (object.kind === "Namespace" || object.kind === "StatefulSet") findings.name(field, name, "label");
  else if (object.kind === "Service") findings.serviceName(field, name);
  else if (object.kind !== "Event" || object.apiVersion !== "v1") findings.name(field, name, "subdomain");
  if (object.kind !== "CustomResourceDefinition") return;
  const spec = part(object, "spec");
  if (name !== `${String(part(spec, "names")["plural"] ?? "")}.${String(spec["group"] ?? "")}`)
    findings.invalid(field, name, 'must be spec.names.plural+"."+spec.group');
}

export function validateMetadata(findings: Findings, object: KubeObject, namespaced: boolean | undefined): void {
  const {
    name = "",
    namespace = "",
    generateName = "",
    labels,
    annotations,
    ownerReferences = [],
    finalizers = [],
  } = object.metadata;
  if (name !== "") nameIs(findings, object, name);
  else if (generateName === "") findings.required("metadata.name", "name or generateName is required");
  if (namespaced === true && namespace === "") findings.required("metadata.namespace");
  if (namespaced === false && namespace !== "")
    findings.add("FieldValueForbidden", "metadata.namespace", "not allowed on this type");
  validateLabels(findings, "metadata.labels", labels);
  let size = 0;
  for (const [key, value] of Object.entries(annotations ?? {})) {
    qualified(findings, "metadata.annotations", key.toLowerCase());
    size += key.length + value.length;
  }
  if (size > 256 * 1024) findings.add("FieldValueTooLong", "metadata.annotations", "may not be more than 262144 bytes");
  for (const [index, owner] of ownerReferences.entries()) {
    for (const key of ["apiVersion", "kind", "name", "uid"] as const) {
      if (owner[key] === undefined || owner[key] === "")
        findings.invalid(
          `metadata.ownerReferences[${index}].${key}`,
          "",
          `${key === "apiVersion" ? "version" : key} must not be empty`,
        );
    }
  }
  if (ownerReferences.filter((owner) => owner.controller === true).length > 1)
    findings.invalid("metadata.ownerReferences", ownerReferences, "Only one reference can have Controller set to true");
  for (const finalizer of finalizers) qualified(findings, "metadata.finalizers", finalizer);
  if (!STRICT_GROUPS.test(groupOf(object.apiVersion).group) || (object.kind === "Event" && object.apiVersion === "v1"))
    return;
  for (const [index, finalizer] of finalizers.entries()) {
    if (!finalizer.includes("/") && !FINALIZERS.includes(finalizer))
      findings.invalid(
        `metadata.finalizers[${index}]`,
        finalizer,
        "name is neither a standard finalizer name nor is it fully qualified",
      );
  }
}

export function validateMetadataUpdate(findings: Findings, { metadata }: KubeObject, old: KubeObject): void {
  const added = (metadata.finalizers ?? []).filter((one) => !(old.metadata.finalizers ?? []).includes(one));
  if (old.metadata.deletionTimestamp !== undefined && added.length > 0) {
    findings.add(
      "FieldValueForbidden",
      "metadata.finalizers",
      `no new finalizers can be added if the object is being deleted, found new finalizers []string{${added.map((one) => JSON.stringify(one)).join(", ")}}`,
    );
  }
  for (const name of FIXED)
    if (!isDeepStrictEqual(metadata[name] ?? null, old.metadata[name] ?? null))
      findings.invalid(`metadata.${name}`, metadata[name], "field is immutable");
}
