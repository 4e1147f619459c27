/**
 * Applies a namespace's default requests and limits to containers, and enforces its bounds (admission plugin
 * LimitRanger). Pure.
 */
import type { KubeObject, Quantity } from "../../schema/index.ts";
import { amountIn, amountText, containersOf, podAmount } from "../objects/amounts.ts";
import { forbidden } from "../api-error.ts";
import { at, isPlainObject, type JsonMap, listAt, textAt } from "../objects/kube-object.ts";
import { part } from "../registry/strategies.ts";
import { aggregate, type Write } from "./write.ts";

type Amounts = (which: "requests" | "limits", name: string) => Quantity | undefined;

const itemsOf = (ranges: readonly KubeObject[]): JsonMap[] =>
  ranges.flatMap((range) => listAt(range, "spec.limits")).filter(isPlainObject);
const namesIn = (item: JsonMap, field: string): string[] => Object.keys((item[field] ?? {}) as JsonMap).sort();

export function applyDefaultLimits(pod: KubeObject, ranges: readonly KubeObject[]): void {
  const reported: string[] = [];
  for (const item of itemsOf(ranges).filter(({ type }) => type === "Container")) {
    for (const [list, title] of [
      ["containers", "container"],
      ["initContainers", "init container"],
    ] as const) {
      for (const container of listAt(pod, `spec.${list}`).filter(isPlainObject)) {
        for (const [from, to] of [
          ["defaultRequest", "requests"],
          ["default", "limits"],
        ] as const) {
          const missing = namesIn(item, from).filter(
            (name) => amountIn(at(container, `resources.${to}`), name) === undefined,
          );
          for (const name of missing) part(part(container, "resources"), to)[name] = (item[from] as JsonMap)[name];
          if (missing.length > 0)
            reported.push(`${missing.join(", ")} ${to.slice(0, -1)} for ${title} ${textAt(container, "name")}`);
        }
      }
    }
  }
  if (reported.length > 0)
    pod.metadata.annotations = {
      ...pod.metadata.annotations,
      "kubernetes.io/limit-ranger": `LimitRanger plugin set: ${reported.join("; ")}`,
    };
}

/** @throws ApiError 403 */
export function checkLimits({ type, object }: Write, ranges: readonly KubeObject[]): void {
  const within =
    (holder: unknown): Amounts =>
    (which, name) =>
      amountIn(at(holder, `resources.${which}`), name);
  const ofPod: Amounts = (which, name) =>
    containersOf(object).some((one) => within(one)(which, name) !== undefined)
      ? podAmount(object, which, name)
      : undefined;
  const subjects: Readonly<Record<string, readonly Amounts[]>> =
    object.kind === "Pod"
      ? { Container: containersOf(object).map(within), Pod: [ofPod] }
      : { PersistentVolumeClaim: [within(object["spec"])] };
  const problems = itemsOf(ranges).flatMap((item) =>
    (subjects[textAt(item, "type")] ?? []).flatMap((amounts) => beyond(item, amounts)),
  );
  if (problems.length > 0) throw forbidden(type, object.metadata.name ?? "", aggregate([...new Set(problems)]));
}

function beyond(item: JsonMap, amounts: Amounts): string[] {
  const problems: string[] = [];
  const kind = textAt(item, "type");
  for (const [field, word, needed] of [
    ["min", "minimum", "requests"],
    ["max", "maximum", kind === "PersistentVolumeClaim" ? "requests" : "limits"],
  ] as const) {
    for (const name of namesIn(item, field)) {
      const bound = amountIn(item[field], name)!;
      const rule = `${word} ${name} usage per ${kind} is ${amountText(bound)}`;
      const outside = ([needed, needed === "limits" ? "requests" : "limits"] as const).find((which) => {
        const { nanos } = amounts(which, name) ?? bound;
        return field === "min" ? nanos < bound.nanos : nanos > bound.nanos;
      });
      if (amounts(needed, name) === undefined) problems.push(`${rule}.  No ${needed.slice(0, -1)} is specified`);
      else if (outside !== undefined)
        problems.push(`${rule}, but ${outside.slice(0, -1)} is ${amountText(amounts(outside, name))}`);
    }
  }
  for (const name of namesIn(item, "maxLimitRequestRatio")) {
    const most = amountIn(item["maxLimitRequestRatio"], name)!;
    const rule = `${name} max limit to request ratio per ${kind} is ${amountText(most)}, but`;
    const [request, limit] = [amounts("requests", name)?.nanos ?? 0n, amounts("limits", name)?.nanos ?? 0n];
    const ratio = Number(limit) / Number(request);
    if (request === 0n || limit === 0n)
      problems.push(
        `${rule} no ${request === 0n ? "request" : "limit"} is specified or ${request === 0n ? "request" : "limit"} is 0`,
      );
    else if (ratio * 1e9 > Number(most.nanos)) problems.push(`${rule} provided ratio is ${ratio.toFixed(6)}`);
  }
  return problems;
}
