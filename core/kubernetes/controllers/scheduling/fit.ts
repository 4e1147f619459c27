/**
 * Filters nodes for a pod (kubernetes pkg/scheduler/framework/plugins, in the same order and with the same
 * messages). Pure.
 */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import type { NodeRejection } from "../../../base/probe/scheduling-fact.ts";
import type { KubeObject } from "../../schema/index.ts";
import { amountIn, amountText, containersOf, ZERO_QUANTITY } from "../../server/objects/amounts.ts";
import { needsTakenPort } from "../../server/objects/host-ports.ts";
import { at, type JsonMap, listAt, numberAt, textAt } from "../../server/objects/kube-object.ts";
import { matchesLabels, selectorOf } from "../../server/objects/selectors.ts";
import { taintsOf, tolerationOf } from "../taints.ts";
import { requestOf, requestsOf, withAntiAffinity } from "./node-load.ts";

/** A node with the pods that are bound to it or about to be. */
export interface NodeInfo {
  readonly node: KubeObject;
  readonly pods: readonly KubeObject[];
}

export interface FilterFailure extends NodeRejection {
  /** caused by other pods on the node, so preemption could help */
  readonly crowded: boolean;
}

const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

const never = (plugin: string, reason: string, detail = ""): FilterFailure => ({
  plugin,
  reasons: [reason],
  detail,
  crowded: false,
});
const crowded = (plugin: string, reason: string): FilterFailure => ({ ...never(plugin, reason), crowded: true });

/** Whether a NodeSelector term matches the node. */
export function holdsOn(term: unknown, { metadata }: KubeObject): boolean {
  const holds = (field: string, labels: Readonly<Record<string, string>> = {}): boolean =>
    listAt(term, field).every((one) => {
      const [value, bound] = [Number(labels[textAt(one, "key")]), Number(listAt(one, "values")[0])];
      return (
        { Gt: value > bound, Lt: value < bound }[textAt(one, "operator")] ??
        matchesLabels(selectorOf({ matchExpressions: [one] })!, labels)
      );
    });
  return holds("matchExpressions", metadata.labels) && holds("matchFields", { "metadata.name": metadata.name! });
}

function selectsNode(selector: unknown, node: KubeObject): boolean {
  const terms = listAt(selector, "nodeSelectorTerms");
  return terms.length === 0 || terms.some((term) => holdsOn(term, node));
}

/** Checks the pod's nodeSelector and node affinity. */
export function matchesNodeAffinity(pod: KubeObject, node: KubeObject): boolean {
  const selector = selectorOf({ matchLabels: at(pod, "spec.nodeSelector") })!;
  return (
    matchesLabels(selector, node.metadata.labels) &&
    selectsNode(at(pod, `spec.affinity.nodeAffinity.${REQUIRED}`), node)
  );
}

export const untolerated = (pod: KubeObject, node: KubeObject, soft: boolean): JsonMap[] =>
  taintsOf(node).filter(
    (taint) => (taint["effect"] === "PreferNoSchedule") === soft && tolerationOf(pod, taint) === undefined,
  );

/** Checks only the node itself, ignoring the pods on it. */
export function isNodeEligible(pod: KubeObject, node: KubeObject): boolean {
  return matchesNodeAffinity(pod, node) && untolerated(pod, node, false).length === 0;
}

/** Whether a pod affinity term or topology spread constraint selects the other pod. */
function isAbout(term: unknown, owner: KubeObject, other: KubeObject): boolean {
  const namespaces = listAt(term, "namespaces");
  const there =
    at(term, "namespaceSelector") !== undefined ||
    (namespaces.length === 0 ? [owner.metadata.namespace] : namespaces).includes(other.metadata.namespace);
  const selector = selectorOf(at(term, "labelSelector"));
  return there && selector !== undefined && matchesLabels(selector, other.metadata.labels);
}

const domainOf = (term: unknown, node: KubeObject): string | undefined =>
  node.metadata.labels?.[textAt(term, "topologyKey")];

/** The number of pods that a term selects in the node's topology domain. */
export function neighbours(term: unknown, pod: KubeObject, node: KubeObject, all: readonly NodeInfo[]): number {
  const domain = domainOf(term, node);
  if (domain === undefined) return 0;
  return all
    .flatMap((place) => (domainOf(term, place.node) === domain ? place.pods : []))
    .filter((other) => isAbout(term, pod, other)).length;
}

function lacks(pod: KubeObject, { node, pods }: NodeInfo): Pick<NodeRejection, "reasons" | "detail"> {
  const has = at(node, "status.allocatable");
  const asked = containersOf(pod).flatMap((one) => Object.keys((at(one, "resources.requests") ?? {}) as JsonMap));
  const short = [...new Set(asked)].flatMap((name) => {
    const [own, all] = [requestOf(pod, name), amountIn(has, name)];
    const taken = requestsOf(pods, name);
    if (own.nanos === 0n || own.nanos + taken.nanos <= (all?.nanos ?? 0n)) return [];
    const text = (amount = ZERO_QUANTITY): string =>
      name === "cpu" ? `${amount.nanos / 1_000_000n}m` : amountText(amount);
    const detail = `${name}: the pod requests ${text(own)}, and ${text(taken)} of ${text(all)} is taken`;
    return { name, detail };
  });
  return {
    reasons: [
      ...(pods.length >= Number(textAt(has, "pods")) ? ["Too many pods"] : []),
      ...short.map(({ name }) => `Insufficient ${name}`),
    ],
    detail: short.map(({ detail }) => detail).join("; "),
  };
}

function unevenness(pod: KubeObject, node: KubeObject, all: readonly NodeInfo[]): FilterFailure | undefined {
  const why = "node(s) didn't match pod topology spread constraints";
  for (const rule of listAt(pod, "spec.topologySpreadConstraints").filter(
    (one) => textAt(one, "whenUnsatisfiable") === "DoNotSchedule",
  )) {
    if (domainOf(rule, node) === undefined) return never("PodTopologySpread", `${why} (missing required label)`);
    const honoursTaints = textAt(rule, "nodeTaintsPolicy") === "Honor";
    const eligible = all.filter(
      (one) =>
        domainOf(rule, one.node) !== undefined && (honoursTaints ? isNodeEligible : matchesNodeAffinity)(pod, one.node),
    );
    const least = Math.min(...eligible.map((one) => neighbours(rule, pod, one.node, eligible)));
    if (neighbours(rule, pod, node, eligible) + Number(isAbout(rule, pod, pod)) - least > numberAt(rule, "maxSkew", 1))
      return crowded("PodTopologySpread", why);
  }
  return undefined;
}

function badCompany(pod: KubeObject, node: KubeObject, all: readonly NodeInfo[]): FilterFailure | undefined {
  const termsOf = (one: KubeObject, which: string): readonly unknown[] =>
    listAt(one, `spec.affinity.${which}.${REQUIRED}`);
  // the first pod of a group with affinity to each other may be placed anywhere
  const isFirst = (term: unknown): boolean =>
    domainOf(term, node) !== undefined &&
    isAbout(term, pod, pod) &&
    all.every((place) => neighbours(term, pod, place.node, all) === 0);
  if (!termsOf(pod, "podAffinity").every((term) => neighbours(term, pod, node, all) > 0 || isFirst(term)))
    return never("InterPodAffinity", "node(s) didn't match pod affinity rules");
  if (termsOf(pod, "podAntiAffinity").some((term) => neighbours(term, pod, node, all) > 0))
    return crowded("InterPodAffinity", "node(s) didn't match pod anti-affinity rules");
  const repels = (place: NodeInfo, other: KubeObject): boolean =>
    termsOf(other, "podAntiAffinity").some(
      (term) =>
        domainOf(term, node) !== undefined &&
        domainOf(term, node) === domainOf(term, place.node) &&
        isAbout(term, other, pod),
    );
  return all.some((place) => withAntiAffinity(place.pods).some((other) => repels(place, other)))
    ? crowded("InterPodAffinity", "node(s) didn't satisfy existing pods anti-affinity rules")
    : undefined;
}

/** The volumes of a pod's claims; undefined for a claim without a matching volume. */
export type Volumes = readonly (KubeObject | undefined)[];

/** @returns undefined if the pod fits */
export function filterFailure(
  pod: KubeObject,
  place: NodeInfo,
  all: readonly NodeInfo[],
  volumes: Volumes,
  release: string,
): FilterFailure | undefined {
  const { node, pods } = place;
  if (
    at(node, "spec.unschedulable") === true &&
    tolerationOf(pod, { key: "node.kubernetes.io/unschedulable", effect: "NoSchedule" }) === undefined
  )
    return never("NodeUnschedulable", "node(s) were unschedulable");
  const [taint] = untolerated(pod, node, false);
  if (taint !== undefined)
    return never(
      "TaintToleration",
      hasChange(release, "unnamedTaints")
        ? "node(s) had untolerated taint(s)"
        : `node(s) had untolerated taint {${textAt(taint, "key")}: ${textAt(taint, "value")}}`,
      `${[textAt(taint, "key"), textAt(taint, "value")].filter(Boolean).join("=")}:${textAt(taint, "effect")}`,
    );
  if (!matchesNodeAffinity(pod, node))
    return never("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
  if (needsTakenPort(pod, pods))
    return crowded("NodePorts", "node(s) didn't have free ports for the requested pod ports");
  const lacking = lacks(pod, place);
  // preemption cannot help a pod that would not fit on the empty node
  if (lacking.reasons.length > 0)
    return { plugin: "NodeResourcesFit", ...lacking, crowded: lacks(pod, { node, pods: [] }).reasons.length === 0 };
  if (volumes.includes(undefined))
    return never("VolumeBinding", "node(s) didn't find available persistent volumes to bind");
  if (!volumes.every((volume) => selectsNode(at(volume, "spec.nodeAffinity.required"), node)))
    return never(
      "VolumeBinding",
      hasChange(release, "volumeAffinityMessage")
        ? "node(s) didn't match PersistentVolume's node affinity"
        : "node(s) had volume node affinity conflict",
    );
  return unevenness(pod, node, all) ?? badCompany(pod, node, all);
}
