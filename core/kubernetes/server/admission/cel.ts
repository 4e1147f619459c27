/**
 * CEL expressions: the validation rules of custom resources (x-kubernetes-validations) and the match conditions of
 * webhooks. The library is loaded on first use.
 */
import { jsonText } from "../../schema/json-text.ts";
import type { Cause } from "../api-error.ts";
import { at, isPlainObject, type JsonMap, listAt, textAt } from "../objects/kube-object.ts";

export type Evaluate = (expression: string, variables: JsonMap) => unknown;

let loading: Promise<Evaluate> | undefined;

export function evaluator(): Promise<Evaluate> {
  return (loading ??= import("@marcbachmann/cel-js").then(({ Environment }) => {
    const environment = new Environment({
      unlistedVariablesAreDyn: true,
      enableOptionalTypes: true,
      homogeneousAggregateLiterals: false,
    });
    return (expression, variables) => environment.evaluate(expression, variables) as unknown;
  }));
}

/** CEL distinguishes integers from doubles and JSON does not, so the schema decides. */
export function typed(value: unknown, schema?: unknown): unknown {
  if (typeof value === "bigint") return at(schema, "type") === "number" ? Number(value) : value;
  if (typeof value === "number")
    return Number.isInteger(value) && at(schema, "type") !== "number" ? BigInt(value) : value;
  if (Array.isArray(value)) return value.map((one) => typed(one, at(schema, "items")));
  return isPlainObject(value)
    ? Object.fromEntries(Object.entries(value).map(([name, one]) => [name, typed(one, schemaOfField(schema, name))]))
    : value;
}

function schemaOfField(schema: unknown, name: string): unknown {
  return (at(schema, "properties") as JsonMap | undefined)?.[name] ?? at(schema, "additionalProperties");
}

/**
 * The rules that an object violates. @param warn called for a rule that is skipped because it needs a
 * Kubernetes-specific function
 */
export async function brokenRules(
  schema: unknown,
  object: unknown,
  old: unknown,
  warn: (text: string) => void,
  path = "",
): Promise<Cause[]> {
  if (!isPlainObject(schema) || object === undefined || object === null) return [];
  const causes: Cause[] = [];
  for (const rule of listAt(schema, "x-kubernetes-validations")) {
    const expression = textAt(rule, "rule").trim();
    // a transition rule does not apply to a new value
    if (old === undefined && /\boldSelf\b/.test(expression)) continue;
    const evaluate = await evaluator();
    const variables = { self: typed(object, schema), oldSelf: typed(old, schema) };
    let message: string;
    // objects and lists are not shown
    let shown = typeof object === "object" ? "" : `: ${jsonText(object)}`;
    try {
      if (evaluate(expression, variables) === true) continue;
      const worded = textAt(rule, "messageExpression");
      message =
        worded !== "" ? String(evaluate(worded, variables)) : textAt(rule, "message") || `failed rule: ${expression}`;
    } catch (error) {
      const { code, summary = String(error) } = error as { readonly code?: string; readonly summary?: string };
      if (code !== "no_such_key") warn(`the lab cannot evaluate the rule ${JSON.stringify(expression)}: ${summary}`);
      if (code !== "no_such_key") continue;
      message = `${summary.replace(/^N/, "n")} evaluating rule: ${textAt(rule, "message") || expression}`;
      shown = `: ${JSON.stringify(textAt(schema, "type"))}`;
    }
    const field = `${path}${textAt(rule, "fieldPath")}`.replace(/^\./, "") || "<nil>";
    const reason = textAt(rule, "reason") || "FieldValueInvalid";
    const title =
      { FieldValueForbidden: "Forbidden", FieldValueRequired: "Required value" }[reason] ?? `Invalid value${shown}`;
    causes.push({ reason, message: `${title}: ${message}`, field });
  }
  if (Array.isArray(object))
    for (const [index, one] of object.entries())
      causes.push(...(await brokenRules(schema["items"], one, undefined, warn, `${path}[${index}]`)));
  if (isPlainObject(object))
    for (const [name, one] of Object.entries(object))
      causes.push(
        ...(await brokenRules(
          schemaOfField(schema, name),
          one,
          isPlainObject(old) ? old[name] : undefined,
          warn,
          `${path}.${name}`,
        )),
      );
  return causes;
}
