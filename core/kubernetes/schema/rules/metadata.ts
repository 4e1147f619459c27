/** The rules of metadata, which all objects share (apimachinery pkg/api/validation/objectmeta.go). */
import { isDeepStrictEqual } from "node:util";
import type { KubeObject } from "../object.ts";
import { groupOf } from "../table/registry.ts";
import { type Findings, LABEL, LABEL_TEXT, part, QUALIFIED_NAME, qualified, SUBDOMAIN, SUBDOMAIN_TEXT, validateLabels } from "./findings.ts";
import { strings } from "./printed.ts";

const DNS_1035 = /^[a-z]([-a-z0-9]*[a-z0-9])?$/;
const DNS_1035_TEXT =
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')";
const FINALIZERS = ["kubernetes", "orphan", "foregroundDeletion"];
const FIXED = ["name", "namespace", "uid", "creationTimestamp", "deletionTimestamp"] as const;

function nameIs(findings: Findings, object: KubeObject, name: string): void {
  const field = "metadata.name";
  const label = (rule: RegExp, text: string): void => {
    if (name.length > 63) findings.invalid(field, name, "must be no more than 63 characters");
    if (!rule.test(name)) findings.invalid(field, name, text);
  };
  // the names of these groups are path segments, and whoever writes an event names it after what it is about
  if (["rbac.authorization.k8s.io", "certificates.k8s.io", "apiregistration.k8s.io"].includes(groupOf(object.apiVersion).group)) {
    if (name === "." || name === "..") findings.invalid(field, name, `may not be '${name}'`);
    else if (/[/%]/.test(name)) findings.invalid(field, name, `may not contain '${name.includes("/") ? "/" : "%"}'`);
  } else if (object.kind === "Namespace" || object.kind === "StatefulSet") label(LABEL, LABEL_TEXT);
  else if (object.kind === "Service") label(DNS_1035, DNS_1035_TEXT);
  else if (object.kind !== "Event") {
    if (name.length > 253) findings.invalid(field, name, "must be no more than 253 characters");
    if (!SUBDOMAIN.test(name)) findings.invalid(field, name, SUBDOMAIN_TEXT);
  }
  if (object.kind !== "CustomResourceDefinition") return;
  const spec = part(object, "spec");
  if (name !== `${String(part(spec, "names")["plural"] ?? "")}.${String(spec["group"] ?? "")}`)
    findings.invalid(field, name, 'must be spec.names.plural+"."+spec.group');
}

export function validateMetadata(findings: Findings, object: KubeObject, namespaced: boolean | undefined): void {
  const { name = "", namespace = "", generateName = "", labels, annotations, ownerReferences = [], finalizers = [] } = object.metadata;
  if (name !== "") nameIs(findings, object, name);
  else if (generateName === "") findings.required("metadata.name", "name or generateName is required");
  if (namespaced === true && namespace === "") findings.required("metadata.namespace");
  if (namespaced === false && namespace !== "") findings.add("FieldValueForbidden", "metadata.namespace", "not allowed on this type");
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
        findings.invalid(`metadata.ownerReferences[${index}].${key}`, "", `${key === "apiVersion" ? "version" : key} must not be empty`);
    }
  }
  if (ownerReferences.filter((owner) => owner.controller === true).length > 1)
    findings.invalid("metadata.ownerReferences", ownerReferences, "Only one reference can have Controller set to true");
  for (const [index, finalizer] of finalizers.entries()) {
    const field = `metadata.finalizers[${index}]`;
    if (finalizer.includes("/") || !QUALIFIED_NAME.test(finalizer)) qualified(findings, field, finalizer);
    else if (!FINALIZERS.includes(finalizer)) findings.invalid(field, finalizer, "name is neither a standard finalizer name nor is it fully qualified");
  }
}

export function validateMetadataUpdate(findings: Findings, { metadata }: KubeObject, old: KubeObject): void {
  const added = (metadata.finalizers ?? []).filter((one) => !(old.metadata.finalizers ?? []).includes(one));
  if (old.metadata.deletionTimestamp !== undefined && added.length > 0) {
    findings.add(
      "FieldValueForbidden",
      "metadata.finalizers",
      `no new finalizers can be added if the object is being deleted, found new finalizers ${strings(added).text}`,
    );
  }
  for (const name of FIXED)
    if (!isDeepStrictEqual(metadata[name] ?? null, old.metadata[name] ?? null)) findings.invalid(`metadata.${name}`, metadata[name], "field is immutable");
}
