/** Validation of CustomResourceDefinitions (apiextensions-apiserver, validation). */
import { isDeepStrictEqual } from "node:util";
import type { KubeObject } from "../object.ts";
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { Findings, items, type Json, missing, part, texts } from "./findings.ts";

const TYPES = ["array", "boolean", "integer", "number", "object", "string"];
const COLUMN_TYPES = ["boolean", "date", "integer", "number", "string"];
const COLUMN_TEXT = `must be one of ${COLUMN_TYPES.join(",")}`;

function names(findings: Findings, all: Json): void {
  findings.given("spec.names", all, "plural", "singular", "kind");
  for (const name of ["plural", "singular"])
    if (!missing(all, name)) findings.name(`spec.names.${name}`, all[name], "dns1035");
  for (const name of missing(all, "kind") ? [] : ["kind", "listKind"]) {
    const lower = new Findings();
    lower.name("", String(all[name]).toLowerCase(), "dns1035");
    for (const { detail } of lower.errors)
      findings.invalid(`spec.names.${name}`, all[name], `may have mixed case, but should otherwise match: ${detail}`);
  }
  for (const [index, name] of texts(all["shortNames"]).entries())
    findings.name(`spec.names.shortNames[${index}]`, name, "dns1035");
}

function column(findings: Findings, path: string, one: Json): void {
  const { type = "", jsonPath = "" } = one;
  findings.given(path, one, "name");
  if (type === "") findings.required(`${path}.type`, COLUMN_TEXT);
  else if (!COLUMN_TYPES.includes(String(type))) findings.invalid(`${path}.type`, type, COLUMN_TEXT);
  if (jsonPath === "") findings.required(`${path}.JSONPath`);
  else if (!String(jsonPath).startsWith("."))
    findings.invalid(`${path}.JSONPath`, jsonPath, "must be a simple json path starting with .");
}

/** Every field must declare a type or allow any value. */
function typed(findings: Findings, path: string, schema: Json, place: string): void {
  const free = schema["x-kubernetes-preserve-unknown-fields"] === true || schema["x-kubernetes-int-or-string"] === true;
  if (missing(schema, "type") && !free) findings.required(`${path}.type`, `must not be empty ${place}`);
  findings.oneOf(`${path}.type`, schema["type"], TYPES);
  for (const [name, one] of Object.entries(part(schema, "properties")))
    typed(findings, `${path}.properties[${name}]`, isPlainObject(one) ? one : {}, "for specified object fields");
  if (isPlainObject(schema["items"])) typed(findings, `${path}.items`, schema["items"], "for specified array items");
}

function version(findings: Findings, all: readonly Json[], index: number): void {
  const one = all[index]!;
  const path = `spec.versions[${index}]`;
  // a field that is equal in all versions is reported at the top level, under its v1beta1 name
  const placeOf = (field: string, shared: string): string =>
    all.every((other) => isDeepStrictEqual(other[field], one[field])) ? `spec.${shared}` : `${path}.${field}`;
  findings.name(`${path}.name`, one["name"], "dns1035");
  for (const [at, each] of items(one["additionalPrinterColumns"]).entries())
    column(findings, `${placeOf("additionalPrinterColumns", "additionalPrinterColumns")}[${at}]`, each);
  const schema = part(one, "schema")["openAPIV3Schema"];
  if (!isPlainObject(schema)) return findings.required(`${path}.schema.openAPIV3Schema`, "schemas are required");
  const root = `${placeOf("schema", "validation")}.openAPIV3Schema`;
  typed(findings, root, schema, "at the root");
  if (!missing(schema, "type") && schema["type"] !== "object")
    findings.invalid(`${root}.type`, schema["type"], "must be object at the root");
}

export function definition(findings: Findings, object: KubeObject): void {
  const spec = part(object, "spec");
  const before = findings.errors.length;
  if (missing(spec, "group")) findings.required("spec.group");
  else findings.name("spec.group", spec["group"], "subdomain");
  if (findings.errors.length === before && !String(spec["group"]).includes("."))
    findings.invalid("spec.group", spec["group"], "should be a domain with at least one dot");
  names(findings, part(spec, "names"));
  findings.given("spec", spec, "scope");
  findings.oneOf("spec.scope", spec["scope"], ["Cluster", "Namespaced"]);
  const versions = items(spec["versions"]);
  if (versions.filter(({ storage }) => storage === true).length !== 1)
    findings.invalid("spec.versions", versions, "must have exactly one version marked as storage version");
  for (const index of versions.keys()) version(findings, versions, index);
  for (const [index, stored] of texts(part(object, "status")["storedVersions"]).entries())
    if (!versions.some(({ name }) => (name ?? "") === stored))
      findings.invalid(`status.storedVersions[${index}]`, stored, "must appear in spec.versions");
}
