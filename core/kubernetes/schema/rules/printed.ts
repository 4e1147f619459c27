/** Values of typed fields as Go's %#v shows them in an error: a struct with its type and all of its fields. */
import { items, type Json, part } from "./findings.ts";

/** A value that appears verbatim in an error message. */
export class Printed {
  constructor(readonly text: string) {}
}

function stringMap(value: unknown): string {
  const entries = Object.entries((value ?? {}) as Json).sort(([a], [b]) => (a < b ? -1 : 1));
  return entries.length === 0
    ? "map[string]string(nil)"
    : `map[string]string{${entries.map(([key, one]) => `${JSON.stringify(key)}:${JSON.stringify(one)}`).join(", ")}}`;
}

export function strings(value: unknown): Printed {
  return new Printed(stringSlice(value));
}

function stringSlice(value: unknown): string {
  return Array.isArray(value) && value.length > 0
    ? `[]string{${value.map((one) => JSON.stringify(one)).join(", ")}}`
    : "[]string(nil)";
}

export function labelMap(labels: unknown): Printed {
  return new Printed(stringMap(labels));
}

export function labelSelector(selector: Json): Printed {
  const expressions = items(selector["matchExpressions"]).map(
    ({ key, operator, values }) =>
      `v1.LabelSelectorRequirement{Key:${JSON.stringify(key ?? "")}, Operator:${JSON.stringify(operator ?? "")}, Values:${stringSlice(values)}}`,
  );
  const type = "[]v1.LabelSelectorRequirement";
  return new Printed(
    `v1.LabelSelector{MatchLabels:${stringMap(selector["matchLabels"])}, MatchExpressions:${expressions.length === 0 ? `${type}(nil)` : `${type}{${expressions.join(", ")}}`}}`,
  );
}

export function intOrString(value: unknown): Printed {
  const text = typeof value === "string";
  return new Printed(
    `intstr.IntOrString{Type:${text ? 1 : 0}, IntVal:${text ? 0 : Number(value ?? 0)}, StrVal:${JSON.stringify(text ? value : "")}}`,
  );
}

export function roleRef(object: Json): Printed {
  const { apiGroup = "", kind = "", name = "" } = part(object, "roleRef");
  return new Printed(
    `rbac.RoleRef{APIGroup:${JSON.stringify(apiGroup)}, Kind:${JSON.stringify(kind)}, Name:${JSON.stringify(name)}}`,
  );
}
