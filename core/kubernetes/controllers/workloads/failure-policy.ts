/** Evaluates a Job's podFailurePolicy for a failed pod (kubernetes pkg/controller/job/pod_failure_policy.go). Pure. */
import type { KubeObject } from "../../schema/index.ts";
import { conditionOf } from "../../server/objects/conditions.ts";
import { at, listAt, numberAt, textAt } from "../../server/objects/kube-object.ts";

export interface Verdict {
  /** FailJob, Ignore or Count */
  readonly action: string;
  readonly message: string;
}

/** @returns how the pod matches the rule, if it does */
function meeting(rule: unknown, pod: KubeObject): string | undefined {
  const name = `${pod.metadata.namespace!}/${pod.metadata.name!}`;
  const codes = at(rule, "onExitCodes");
  if (codes === undefined) {
    const met = listAt(rule, "onPodConditions").find(
      (one) => textAt(conditionOf(pod, textAt(one, "type")), "status") === (textAt(one, "status") || "True"),
    );
    return met === undefined ? undefined : `Pod ${name} has condition ${textAt(met, "type")}`;
  }
  for (const container of [
    ...listAt(pod, "status.containerStatuses"),
    ...listAt(pod, "status.initContainerStatuses"),
  ]) {
    const code = numberAt(container, "state.terminated.exitCode", 0);
    const isMeant = code !== 0 && ["", textAt(container, "name")].includes(textAt(codes, "containerName"));
    if (isMeant && listAt(codes, "values").includes(code) === (textAt(codes, "operator") === "In"))
      return `Container ${textAt(container, "name")} for pod ${name} failed with exit code ${code}`;
  }
  return undefined;
}

/** The result of the first matching rule. */
export function verdictOn(job: KubeObject, pod: KubeObject): Verdict | undefined {
  for (const [index, rule] of listAt(job, "spec.podFailurePolicy.rules").entries()) {
    const [how, action] = [meeting(rule, pod), textAt(rule, "action")];
    if (how !== undefined) return { action, message: `${how} matching ${action} rule at index ${index}` };
  }
  return undefined;
}
