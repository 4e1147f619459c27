/**
 * The kubelet's admission of a pod by the resources and host ports that it requests (kubernetes pkg/kubelet/lifecycle,
 * pkg/kubelet/preemption). Pure.
 */
import type { KubeObject } from "../../schema/index.ts";
import { amountIn, containersOf, counted, podAmount } from "../../server/objects/amounts.ts";
import { needsTakenPort } from "../../server/objects/host-ports.ts";
import { at, type JsonMap, numberAt } from "../../server/objects/kube-object.ts";

export interface Rejection {
  readonly reason: string;
  readonly message: string;
  /** for a critical pod: why preemption does not help */
  readonly cause?: string;
}

interface Shortage {
  readonly name: string;
  readonly requested: bigint;
  readonly used: bigint;
  readonly capacity: bigint;
}

const CRITICAL_PRIORITY = 2_000_000_000;
/** In the order in which they are checked. */
const STANDARD = ["pods", "cpu", "memory", "ephemeral-storage"];

const isStatic = ({ metadata }: KubeObject): boolean =>
  (metadata.annotations?.["kubernetes.io/config.source"] ?? "api") !== "api";
const isCritical = (pod: KubeObject): boolean =>
  isStatic(pod) || numberAt(pod, "spec.priority", 0) >= CRITICAL_PRIORITY;

function shortages(pod: KubeObject, others: readonly KubeObject[], allocatable: unknown): Shortage[] {
  const named = containersOf(pod).flatMap((one) => Object.keys((at(one, "resources.requests") ?? {}) as JsonMap));
  // an extended resource that the node lacks may be a cluster-level resource
  const names = [...new Set([...STANDARD, ...named])].filter(
    (name) => !name.includes("/") || amountIn(allocatable, name) !== undefined,
  );
  return names.flatMap((name) => {
    const unit = name === "cpu" ? 1_000_000n : 1_000_000_000n;
    const whole = (nanos: bigint): bigint => (nanos + unit - 1n) / unit;
    const of = (one: KubeObject): bigint =>
      whole((name === "pods" ? counted(1) : podAmount(one, "requests", name)).nanos);
    const [requested, used, capacity] = [
      of(pod),
      others.reduce((all, one) => all + of(one), 0n),
      whole(amountIn(allocatable, name)?.nanos ?? 0n),
    ];
    return requested > 0n && requested + used > capacity ? [{ name, requested, used, capacity }] : [];
  });
}

/**
 * A critical pod is admitted if it would fit without the pods that it may preempt. Those are not evicted here. @param
 * admitted the node's other pods that have not terminated @returns undefined if the pod is admitted
 */
export function rejectionOf(
  pod: KubeObject,
  admitted: readonly KubeObject[],
  allocatable: unknown,
): Rejection | undefined {
  // The scheduler checks the ports of other pods. Preemption frees no port.
  if (isStatic(pod) && needsTakenPort(pod, admitted))
    return {
      reason: "NodePorts",
      message: "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports",
    };
  if (!isCritical(pod)) {
    const [first] = shortages(pod, admitted, allocatable);
    if (first === undefined) return undefined;
    const { name, requested, used, capacity } = first;
    return {
      reason: `OutOf${name}`,
      message: `Node didn't have enough resource: ${name}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
    };
  }
  const staying = admitted.filter(
    (one) =>
      isCritical(one) && (isStatic(one) || numberAt(one, "spec.priority", 0) >= numberAt(pod, "spec.priority", 0)),
  );
  const missing = shortages(pod, staying, allocatable).map(
    ({ name, requested, used, capacity }) => `(res: ${name}, q: ${requested + used - capacity}), `,
  );
  if (missing.length === 0) return undefined;
  const cause = `preemption: error finding a set of pods to preempt: no set of running pods found to reclaim resources: [${missing.join("")}]`;
  return {
    reason: "UnexpectedAdmissionError",
    message: `Unexpected error while attempting to recover from admission failure: ${cause}`,
    cause,
  };
}
