/** Parses DeleteOptions (apimachinery meta/v1) from the body or query of a DELETE request. */
import { type Cause, invalidOptions } from "../api-error.ts";
import { at, type JsonMap } from "../objects/kube-object.ts";

export interface DeleteOptions {
  /** in seconds; undefined for the object's default */
  readonly grace: number | undefined;
  readonly propagation: "Background" | "Foreground" | "Orphan" | "";
  readonly uid: string;
  readonly resourceVersion: string;
  readonly dryRun: boolean;
}

export const PLAIN_DELETE: DeleteOptions = {
  grace: undefined,
  propagation: "",
  uid: "",
  resourceVersion: "",
  dryRun: false,
};

/** @throws ApiError 422 */
export function deleteOptions(body: JsonMap | undefined, query: URLSearchParams): DeleteOptions {
  const causes: Cause[] = [];
  const given = body ?? {};
  const text = (name: string): string => {
    const value = given[name] ?? query.get(name) ?? "";
    return String(value);
  };
  const orphan = text("orphanDependents");
  const propagation =
    text("propagationPolicy") || (orphan === "true" ? "Orphan" : orphan === "false" ? "Background" : "");
  if (!["", "Background", "Foreground", "Orphan"].includes(propagation)) {
    causes.push({
      reason: "FieldValueNotSupported",
      message: `Unsupported value: "${propagation}": supported values: "Foreground", "Background", "Orphan", "nil"`,
      field: "propagationPolicy",
    });
  }
  const dryRun = dryRunOf(given["dryRun"] ?? query.getAll("dryRun"), causes);
  if (causes.length > 0) throw invalidOptions("DeleteOptions", causes);
  const grace = text("gracePeriodSeconds");
  return {
    grace: grace === "" || !Number.isInteger(Number(grace)) ? undefined : Number(grace),
    propagation: propagation as DeleteOptions["propagation"],
    uid: String(at(given, "preconditions.uid") ?? ""),
    resourceVersion: String(at(given, "preconditions.resourceVersion") ?? ""),
    dryRun,
  };
}

/** @param causes receives validation errors */
export function dryRunOf(value: unknown, causes: Cause[]): boolean {
  const all = (
    Array.isArray(value) ? value.map(String) : value === undefined || value === "" ? [] : [String(value)]
  ).filter((one) => one !== "");
  if (all.some((one) => one !== "All"))
    causes.push({
      reason: "FieldValueNotSupported",
      message: `Unsupported value: ${JSON.stringify(all)}: supported values: "All"`,
      field: "dryRun",
    });
  return all.includes("All");
}
