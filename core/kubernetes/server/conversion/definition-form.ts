/**
 * Converts CustomResourceDefinitions to and from their storage form: JSON of apiextensions.k8s.io/v1beta1, which has
 * not been served since 1.22. Fields that all versions share are stored once, at the top level (apiextensions-apiserver
 * pkg/apis/apiextensions/v1).
 */
import type { KubeObject } from "../../schema/index.ts";
import type { StoredForm } from "./event-form.ts";
import { isPlainObject, type JsonMap, listAt, sameJson } from "../objects/kube-object.ts";

const STORED = "apiextensions.k8s.io/v1beta1";
const SERVED = "apiextensions.k8s.io/v1";

/** Fields that move to the spec if all versions agree: [name in a version, name in the spec]. */
const SHARED: readonly (readonly [string, string])[] = [
  ["schema", "validation"],
  ["subresources", "subresources"],
  ["additionalPrinterColumns", "additionalPrinterColumns"],
  ["selectableFields", "selectableFields"],
];

/** Omits undefined values. */
function present(values: JsonMap): JsonMap {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined));
}

function columnsRenamed(version: JsonMap, from: string, to: string): JsonMap {
  const columns = version["additionalPrinterColumns"];
  if (!Array.isArray(columns)) return version;
  return {
    ...version,
    additionalPrinterColumns: columns
      .filter(isPlainObject)
      .map(({ [from]: path, ...column }) => ({ ...column, [to]: path })),
  };
}

function toStored(object: KubeObject): KubeObject {
  const { group, names, scope, conversion, preserveUnknownFields } = (object["spec"] ?? {}) as JsonMap;
  const versions = listAt(object, "spec.versions")
    .filter(isPlainObject)
    .map((version) => columnsRenamed(version, "jsonPath", "JSONPath"));
  const common: JsonMap = {};
  for (const [field, above] of SHARED) {
    const [first, ...others] = versions.map((version) => version[field]);
    if (others.some((other) => !sameJson(other, first))) continue;
    common[above] = first;
    for (const version of versions) delete version[field];
  }
  const { webhook, ...rest } = (isPlainObject(conversion) ? conversion : { strategy: "None" }) as JsonMap;
  const { clientConfig, conversionReviewVersions } = (isPlainObject(webhook) ? webhook : {}) as JsonMap;
  const spec = present({
    group,
    version: versions[0]?.["name"],
    names,
    scope,
    validation: common["validation"],
    subresources: common["subresources"],
    versions,
    additionalPrinterColumns: common["additionalPrinterColumns"],
    selectableFields: common["selectableFields"],
    conversion: present({ ...rest, webhookClientConfig: clientConfig, conversionReviewVersions }),
    preserveUnknownFields: preserveUnknownFields === true,
  });
  const { kind, metadata, status } = object;
  return { kind, apiVersion: STORED, metadata, spec, ...(status === undefined ? {} : { status }) };
}

function fromStored(object: KubeObject): KubeObject {
  // earlier releases stored CRDs in their served form
  if (object.apiVersion !== STORED) return object;
  const { group, version, names, scope, conversion, preserveUnknownFields, ...above } = (object["spec"] ??
    {}) as JsonMap;
  const given = listAt(object, "spec.versions").filter(isPlainObject);
  const versions = (given.length > 0 ? given : [{ name: version, served: true, storage: true }]).map((one) =>
    columnsRenamed(
      present({ ...one, ...Object.fromEntries(SHARED.map(([field, name]) => [field, above[name] ?? one[field]])) }),
      "JSONPath",
      "jsonPath",
    ),
  );
  const {
    webhookClientConfig: clientConfig,
    conversionReviewVersions,
    ...rest
  } = (isPlainObject(conversion) ? conversion : { strategy: "None" }) as JsonMap;
  const webhook =
    clientConfig === undefined && conversionReviewVersions === undefined
      ? undefined
      : present({ clientConfig, conversionReviewVersions });
  const spec = present({
    group,
    names,
    scope,
    versions,
    conversion: present({ ...rest, webhook }),
    preserveUnknownFields: preserveUnknownFields === true ? true : undefined,
  });
  return { ...object, apiVersion: SERVED, spec };
}

export const DEFINITION_FORM: StoredForm = { toStored, fromStored };
