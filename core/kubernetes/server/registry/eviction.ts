/**
 * The eviction subresource: deletes a pod if its disruption budget allows it (kubernetes
 * pkg/registry/core/pod/storage/eviction.go).
 */
import type { KubeObject } from "../../schema/index.ts";
import { ApiError } from "../api-error.ts";
import type { Api } from "../api.ts";
import { isReady, withStatusCondition } from "../objects/conditions.ts";
import type { DeleteOptions } from "../http/delete-options.ts";
import { at, type JsonMap, numberAt, textAt } from "../objects/kube-object.ts";
import { matchesLabels, selectorOf } from "../objects/selectors.ts";
import type { WriteContext } from "./writes.ts";

/** A budget without a selector matches no pod; one with an empty selector matches all. */
export function covers(budget: KubeObject, pod: KubeObject): boolean {
  const selector = selectorOf(at(budget, "spec.selector"));
  return (
    selector !== undefined &&
    budget.metadata.namespace === pod.metadata.namespace &&
    matchesLabels(selector, pod.metadata.labels)
  );
}

/** The budget with this status, and the condition that follows from it. @param now RFC 3339 */
export function withBudgetStatus(budget: KubeObject, status: JsonMap, now: string): KubeObject {
  const allowed = numberAt(status, "disruptionsAllowed", 0) > 0;
  const [state, reason] = allowed ? ["True", "SufficientPods"] : ["False", "InsufficientPods"];
  const condition = {
    type: "DisruptionAllowed",
    status: state,
    observedGeneration: status["observedGeneration"],
    reason,
    message: "",
  };
  return withStatusCondition({ ...budget, status }, condition, now);
}

function refusal(why: string, retryAfterSeconds?: number): ApiError {
  const details = {
    causes: [{ reason: "DisruptionBudget", message: why }],
    ...(retryAfterSeconds !== undefined && { retryAfterSeconds }),
  };
  return new ApiError(
    429,
    "TooManyRequests",
    "Cannot evict pod as it would violate the pod's disruption budget.",
    details,
  );
}

const count = (budget: KubeObject, field: string): number => numberAt(budget, `status.${field}`, 0);

/** Evicting a pod that is not ready does not use the budget, as long as enough others are healthy. */
function isFree(pod: KubeObject, budget: KubeObject): boolean {
  if (isReady(pod)) return false;
  const desired = count(budget, "desiredHealthy");
  return (
    textAt(budget, "spec.unhealthyPodEvictionPolicy") === "AlwaysAllow" ||
    (desired > 0 && count(budget, "currentHealthy") >= desired)
  );
}

/**
 * The budget with one disruption fewer, recorded under the pod's name until the controller sees the deletion. @throws
 * ApiError 429
 */
function charged(budget: KubeObject, podName: string, now: string): KubeObject {
  const name = `The disruption budget ${budget.metadata.name!}`;
  if (count(budget, "observedGeneration") < (budget.metadata.generation ?? 0))
    throw refusal(`${name} is still being processed by the server.`, 10);
  const left = count(budget, "disruptionsAllowed") - 1;
  const [desired, healthy] = [count(budget, "desiredHealthy"), count(budget, "currentHealthy")];
  if (left < 0)
    throw refusal(
      healthy <= desired
        ? `${name} needs ${desired} healthy pods and has ${healthy} currently`
        : `${name} does not allow evicting pods currently`,
    );
  const disruptedPods = { ...(at(budget, "status.disruptedPods") as JsonMap | undefined), [podName]: now };
  const status = { ...(budget["status"] as JsonMap), disruptionsAllowed: left, disruptedPods };
  return left === 0 ? withBudgetStatus(budget, status, now) : { ...budget, status };
}

/** @param now RFC 3339 @throws ApiError */
export async function evict(
  api: Api,
  namespace: string,
  name: string,
  options: DeleteOptions,
  context: WriteContext,
  now: string,
): Promise<void> {
  const [pods, budgets] = [api.named("", "pods")!, api.named("policy", "poddisruptionbudgets")!];
  const dryRun = options.dryRun || context.dryRun;
  const own = { ...context, manager: "", dryRun };
  const pod = await pods.reads.get(namespace, name);
  const runs =
    pod.metadata.deletionTimestamp === undefined &&
    !["Succeeded", "Failed", "Pending"].includes(textAt(pod, "status.phase"));
  const [budget, ...more] = runs ? (await budgets.reads.stored(namespace)).filter((one) => covers(one, pod)) : [];
  if (more.length > 0)
    throw new ApiError(
      500,
      "",
      "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.",
    );
  if (budget !== undefined && !isFree(pod, budget))
    await budgets.writes.change(
      namespace,
      budget.metadata.name!,
      "status",
      { ...own, manager: "kube-apiserver", isSideEffect: true },
      (found) => charged(found, name, now),
    );
  const target = {
    type: "DisruptionTarget",
    status: "True",
    reason: "EvictionByEvictionAPI",
    message: "Eviction API: evicting",
  };
  await pods.writes.change(namespace, name, "status", own, (found) => withStatusCondition(found, target, now));
  await pods.writes.delete(namespace, name, { ...options, dryRun });
}
