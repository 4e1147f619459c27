/**
 * Computes usage for each resource name in a ResourceQuota, for both admission and the controller (kubernetes
 * pkg/quota/v1/evaluator). Pure.
 */
import type { KubeObject, Quantity } from "../../schema/index.ts";
import { amountIn, amountText, counted, ZERO_QUANTITY, podAmount, sum } from "../objects/amounts.ts";
import { at, listAt, textAt } from "../objects/kube-object.ts";

const COUNTS = [
  "pods",
  "services",
  "configmaps",
  "secrets",
  "persistentvolumeclaims",
  "replicationcontrollers",
  "resourcequotas",
];
const OF_CLASS = /^(.+)\.storageclass\.storage\.k8s\.io\/(.+)$/;

/** The resource that a quota name applies to. */
export function countedBy(name: string): { readonly group: string; readonly plural: string } {
  const [, plural, group = ""] = /^count\/([^.]+)\.?(.*)$/.exec(name) ?? [];
  if (plural !== undefined) return { group, plural };
  if (name === "requests.storage" || OF_CLASS.test(name)) return { group: "", plural: "persistentvolumeclaims" };
  return { group: "", plural: COUNTS.find((one) => one === name.split(".")[0]) ?? "pods" };
}

/** Splits a name such as `limits.cpu`; undefined for an object count. */
export function computeOf(name: string): readonly ["requests" | "limits", string] | undefined {
  if (countedBy(name).plural !== "pods" || name.endsWith("pods")) return undefined;
  return [name.startsWith("limits.") ? "limits" : "requests", name.replace(/^(limits|requests)\./, "")];
}

export function isInScope(quota: KubeObject, object: KubeObject): boolean {
  const scopes = [
    ...listAt(quota, "spec.scopes").map((scopeName) => ({ scopeName })),
    ...listAt(quota, "spec.scopeSelector.matchExpressions"),
  ];
  const [effort, ends] = [
    textAt(object, "status.qosClass") === "BestEffort",
    at(object, "spec.activeDeadlineSeconds") !== undefined,
  ];
  const priority = textAt(object, "spec.priorityClassName");
  return scopes.every((scope) => {
    const named = listAt(scope, "values").includes(priority);
    const byClass =
      { In: named, NotIn: !named, DoesNotExist: priority === "" }[textAt(scope, "operator")] ?? priority !== "";
    return (
      { BestEffort: effort, NotBestEffort: !effort, Terminating: ends, NotTerminating: !ends, PriorityClass: byClass }[
        textAt(scope, "scopeName")
      ] === true
    );
  });
}

export function usageOf(name: string, object: KubeObject): Quantity {
  if (name.startsWith("count/")) return counted(1);
  if (object.kind === "Pod" && ["Succeeded", "Failed"].includes(textAt(object, "status.phase"))) return ZERO_QUANTITY;
  const compute = computeOf(name);
  if (compute !== undefined) return podAmount(object, ...compute);
  const [, storageClass, rest = name] = OF_CLASS.exec(name) ?? [];
  if (storageClass !== undefined && textAt(object, "spec.storageClassName") !== storageClass) return ZERO_QUANTITY;
  if (rest === "requests.storage") return amountIn(at(object, "spec.resources.requests"), "storage") ?? ZERO_QUANTITY;
  const type = textAt(object, "spec.type");
  if (name === "services.nodeports")
    return counted(type === "NodePort" || type === "LoadBalancer" ? listAt(object, "spec.ports").length : 0);
  return counted(name === "services.loadbalancers" && type !== "LoadBalancer" ? 0 : 1);
}

/** @param objects all objects in the quota's namespace that the name applies to */
export function usedOf(quota: KubeObject, name: string, objects: readonly KubeObject[]): string {
  return amountText(sum(objects.filter((one) => isInScope(quota, one)).map((one) => usageOf(name, one))));
}
