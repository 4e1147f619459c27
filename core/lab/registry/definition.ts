/** Summarizes a CustomResourceDefinition: its kind, versions and schema. Pure. */
import type { DefinitionSummary } from "../../contract/kubernetes/object-relations.ts";
import type { KubeObject } from "../../kubernetes/schema/index.ts";
import { jsonText } from "../../kubernetes/schema/json-text.ts";
import { at, isPlainObject, listAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import { isEstablished } from "../../kubernetes/server/registry/crd-conditions.ts";

/** The key prefix of CustomResourceDefinitions. */
export const DEFINITIONS = "apiextensions.k8s.io/customresourcedefinitions";
const FIELDS_MAX = 200;
const KEYWORDS = ["default", "enum", "minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "pattern"];

type Field = DefinitionSummary["fields"][number];

function* fieldsOf(schema: unknown, path: string, required: boolean): Generator<Field> {
  const rules = [
    ...KEYWORDS.flatMap((name) => (at(schema, name) === undefined ? [] : `${name}: ${jsonText(at(schema, name))}`)),
    ...listAt(schema, "x-kubernetes-validations").map((one) => `rule: ${textAt(one, "rule")}`),
  ];
  if (path !== "" || rules.length > 0) yield { path: path || ".", type: textAt(schema, "type"), required, rules };
  const [properties, items] = [at(schema, "properties"), at(schema, "items")];
  if (items !== undefined) yield* fieldsOf(items, `${path}[]`, false);
  for (const [name, child] of Object.entries(isPlainObject(properties) ? properties : {}))
    yield* fieldsOf(child, `${path}.${name}`, listAt(schema, "required").includes(name));
}

export function definitionOf(crd: KubeObject): DefinitionSummary {
  const versions = listAt(crd, "spec.versions");
  const stored = versions.find((one) => at(one, "storage") === true);
  // etcd holds a definition as v1beta1, which has one schema for all versions unless they differ.
  const schema = at(stored, "schema.openAPIV3Schema") ?? at(crd, "spec.validation.openAPIV3Schema");
  const fields: Field[] = [];
  for (const field of fieldsOf(schema, "", false)) if (fields.push(field) > FIELDS_MAX) break;
  return {
    kind: textAt(crd, "spec.names.kind"),
    namespaced: textAt(crd, "spec.scope") === "Namespaced",
    resource: `${textAt(crd, "spec.group")}/${textAt(crd, "spec.names.plural")}`,
    versions: versions.map((one) => ({
      name: textAt(one, "name"),
      served: at(one, "served") === true,
      storage: one === stored,
    })),
    established: isEstablished(crd),
    fields: fields.slice(0, FIELDS_MAX),
    moreFields: fields.length > FIELDS_MAX,
  };
}
