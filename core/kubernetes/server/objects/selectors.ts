/**
 * Label and field selectors (apimachinery pkg/labels, pkg/fields): their text, their object form, and whether they
 * match.
 */
import { badRequest } from "../api-error.ts";
import type { KubeObject } from "../../schema/index.ts";
import { at, isPlainObject, type JsonMap } from "./kube-object.ts";

export interface Requirement {
  readonly key: string;
  readonly operator: "=" | "!=" | "in" | "notin" | "exists" | "!" | ">" | "<";
  readonly values: readonly string[];
}

export type LabelSelector = readonly Requirement[];

const WORDS: Readonly<Record<string, Requirement["operator"]>> = {
  In: "in",
  NotIn: "notin",
  Exists: "exists",
  DoesNotExist: "!",
};

/** From a metav1.LabelSelector. undefined matches nothing; an empty one matches everything. */
export function selectorOf(value: unknown): LabelSelector | undefined {
  if (!isPlainObject(value)) return undefined;
  const labels = isPlainObject(value["matchLabels"]) ? value["matchLabels"] : {};
  const expressions = Array.isArray(value["matchExpressions"]) ? (value["matchExpressions"] as JsonMap[]) : [];
  return [
    ...Object.entries(labels).map(([key, wanted]) => ({ key, operator: "=" as const, values: [String(wanted)] })),
    ...expressions.map((one) => ({
      key: String(one["key"]),
      operator: WORDS[String(one["operator"])] ?? "exists",
      values: (one["values"] ?? []) as string[],
    })),
  ];
}

/**
 * The selector for an object's pods. ReplicationControllers predate metav1.LabelSelector, and use a plain label map.
 */
export function ownPods(object: KubeObject): LabelSelector | undefined {
  const selector = at(object, "spec.selector");
  return selectorOf(object.kind === "ReplicationController" ? { matchLabels: selector } : selector);
}

export function labelSelectorText(selector: LabelSelector): string {
  return selector
    .map(({ key, operator, values }) => {
      if (operator === "exists") return key;
      if (operator === "!") return `!${key}`;
      return operator === "in" || operator === "notin"
        ? `${key} ${operator} (${values.toSorted().join(",")})`
        : `${key}${operator}${values[0] ?? ""}`;
    })
    .join(",");
}

export function matchesLabels(selector: LabelSelector, labels: Readonly<Record<string, string>> | undefined): boolean {
  return selector.every(({ key, operator, values }) => {
    const value = labels?.[key];
    switch (operator) {
      case "=":
      case "in":
        return value !== undefined && values.includes(value);
      case "!=":
      case "notin":
        return value === undefined || !values.includes(value);
      case "exists":
        return value !== undefined;
      case "!":
        return value === undefined;
      case ">":
        return value !== undefined && Number(value) > Number(values[0]);
      case "<":
        return value !== undefined && Number(value) < Number(values[0]);
    }
  });
}

export interface FieldRequirement {
  readonly path: string;
  readonly equal: boolean;
  readonly value: string;
}

const COMMON = ["metadata.name", "metadata.namespace"];

/** @param known the type's selectable fields, besides metadata.name and metadata.namespace @throws ApiError 400 */
export function parseFieldSelector(text: string, known: readonly string[]): readonly FieldRequirement[] {
  return text
    .split(/(?<!\\),/)
    .filter((part) => part.trim() !== "")
    .map((part) => {
      const found = /^\s*([^=!]+?)\s*(==|=|!=)\s*(.*)$/.exec(part);
      if (found === null) throw badRequest(`invalid selector: '${text}'; can't understand '${part}'`);
      const [, path = "", operator, value = ""] = found;
      if (!COMMON.includes(path) && !known.includes(path))
        throw badRequest(
          known.length > 0
            ? `field label not supported: ${path}`
            : `${JSON.stringify(path)} is not a known field selector: only ${COMMON.map((one) => JSON.stringify(one)).join(", ")}`,
        );
      return { path, equal: operator !== "!=", value: value.trim().replace(/\\(.)/g, "$1") };
    });
}

/** The selectable fields that have another path, or that are not "" when they are absent. */
const FIELD_VALUES: Readonly<Record<string, (object: KubeObject) => unknown>> = {
  "Pod spec.hostNetwork": (pod) => at(pod, "spec.hostNetwork") ?? false,
  "Node spec.unschedulable": (node) => at(node, "spec.unschedulable") ?? false,
  "Event source": (event) => at(event, "source.component") ?? at(event, "reportingComponent"),
  "Job status.successful": (job) => at(job, "status.succeeded") ?? 0,
};

export function matchesFields(requirements: readonly FieldRequirement[], object: KubeObject): boolean {
  return requirements.every(({ path, equal, value }) => {
    const found = FIELD_VALUES[`${object.kind} ${path}`]?.(object) ?? at(object, path);
    return ((found === undefined || found === null ? "" : String(found)) === value) === equal;
  });
}
