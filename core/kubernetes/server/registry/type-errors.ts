/**
 * Errors for an object of the wrong type, one that does not fit its schema, and apply conflicts (apiserver
 * pkg/endpoints/handlers, apimachinery pkg/runtime and managedfields).
 */
import { goSource, goText, type KubeObject, type ManagedFieldsEntry, type ShapeError } from "../../schema/index.ts";
import { ApiError, badRequest, invalid } from "../api-error.ts";
import type { ApplyConflict } from "../kinds.ts";
import type { JsonMap } from "../objects/kube-object.ts";
import { BUILT_IN, groupVersion, type ServedType } from "../served-type.ts";
import { jsonText } from "../../schema/json-text.ts";

const EXTENSIONS = "apiextensions.k8s.io";

/** "apps/v1" as Go prints a version with its kind */
function longName(apiVersion: string, kind: string): string {
  return `${apiVersion.includes("/") ? "" : "/"}${apiVersion}, Kind=${kind}`;
}

export function wrongTypeError(
  type: ServedType,
  { apiVersion = "", kind = "", metadata }: Partial<KubeObject>,
): ApiError {
  if (type.custom && apiVersion === groupVersion(type))
    return invalid({ ...type, kind }, metadata?.name ?? "", [
      {
        reason: "FieldValueInvalid",
        message: `Invalid value: ${JSON.stringify(kind)}: must be ${type.kind}`,
        field: "kind",
      },
    ]);
  if (type.custom)
    return badRequest(
      `the API version in the data (${apiVersion}) does not match the expected API version (${groupVersion(type)})`,
    );
  const version = apiVersion.split("/").at(-1)!;
  const known = BUILT_IN.some((one) => one.kind === kind && groupVersion(one) === apiVersion);
  const scheme = type.group === EXTENSIONS ? "pkg/apiserver/apiserver.go:53" : "pkg/api/legacyscheme/scheme.go:30";
  const why = known
    ? `converting (${version}.${kind}) to (${type.group === "" ? "core" : type.group.split(".")[0]!}.${type.kind}): unknown conversion`
    : `no kind "${kind}" is registered for version "${apiVersion}" in scheme "${scheme}"`;
  return badRequest(`${kind} in version "${version}" cannot be handled as a ${type.kind}: ${why}`);
}

/** A patch whose result is not a valid object of the type. */
export function invalidPatchResult(outcome: JsonMap, why: string): ApiError {
  const sorted = Object.fromEntries(Object.entries(outcome).sort(([a], [b]) => (a < b ? -1 : 1)));
  const message = `Invalid value: ${JSON.stringify(jsonText(sorted))}: ${why}`;
  return invalid({ group: "", plural: "", kind: "" }, "", [{ reason: "FieldValueInvalid", message, field: "patch" }]);
}

/** Describes a value of the wrong type. Go's wording depends on the expected type. */
function foundText(expected: string, value: unknown): string {
  if (expected === "string") return `&value.valueUnstructured{Value:${goSource(value)}}`;
  return expected.startsWith("numeric") && typeof value === "string" ? "string" : `&{${goText(value)}}`;
}

/**
 * An applied configuration that does not match the type's schema. @param found the decoding error, or the first unknown
 * field
 */
export function applySchemaError({ apiVersion, kind, metadata }: KubeObject, found: ShapeError | string): ApiError {
  const output =
    typeof found === "string"
      ? found.replace(/^unknown field "(.*)"$/, ".$1: field not declared in schema")
      : found.field === undefined
        ? found.message
        : `.${found.field}: expected ${found.expected!}, got ${foundText(found.expected!, found.value)}`;
  return new ApiError(
    500,
    "",
    `failed to create typed patch object (${metadata.namespace ?? ""}/${metadata.name ?? ""}; ${longName(apiVersion, kind)}): ${output}`,
  );
}

export function wrongApplyTypeError({ apiVersion, kind }: Partial<KubeObject>): ApiError {
  return badRequest(`invalid object type: ${longName(apiVersion ?? "", kind ?? "")}`);
}

function managerText({ manager = "", operation, apiVersion = "", subresource }: ManagedFieldsEntry): string {
  if (operation !== "Update") return JSON.stringify(manager);
  return `${JSON.stringify(manager)}${subresource === undefined ? "" : ` with subresource ${JSON.stringify(subresource)}`} using ${apiVersion}`;
}

/** The error for applied fields that conflict with their managers' values. */
export function conflicts(all: readonly ApplyConflict[]): ApiError {
  const sorted = all
    .map(({ owner, field }) => ({ owner: managerText(owner), field }))
    .sort((a, b) => (a.owner === b.owner ? 0 : a.owner < b.owner ? -1 : 1));
  const [first] = sorted;
  const owners = [...new Set(sorted.map(({ owner }) => owner))];
  const lines = owners.flatMap((owner) => [
    `conflicts with ${owner}:`,
    ...sorted.filter((one) => one.owner === owner).map(({ field }) => `- ${field}`),
  ]);
  const text =
    sorted.length === 1
      ? `1 conflict: conflict with ${first!.owner}: ${first!.field}`
      : `${sorted.length} conflicts: ${lines.join("\n")}`;
  return new ApiError(409, "Conflict", `Apply failed with ${text}`, {
    causes: sorted.map(({ owner, field }) => ({
      reason: "FieldManagerConflict",
      message: `conflict with ${owner}`,
      field,
    })),
  });
}
