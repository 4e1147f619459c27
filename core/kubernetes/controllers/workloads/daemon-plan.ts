/** Computes which pods a DaemonSet creates and deletes, and its status (kubernetes pkg/controller/daemon). Pure. */
import type { KubeObject } from "../../schema/index.ts";
import { isReady } from "../../server/objects/conditions.ts";
import { at, type JsonMap, listAt, sameJson, textAt } from "../../server/objects/kube-object.ts";
import { isPodTerminal, podFrom } from "../pods.ts";
import { matchesNodeAffinity, isNodeEligible } from "../scheduling/fit.ts";
import { taintsOf, tolerationOf } from "../taints.ts";
import { isAvailable } from "./availability.ts";
import { positive, share } from "./counts.ts";

export const HASH = "controller-revision-hash";
const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

export interface DaemonPlan {
  /** names of nodes */
  readonly create: readonly string[];
  readonly remove: readonly KubeObject[];
  readonly status: JsonMap;
}

/** DaemonSet pods tolerate taints that block or evict other pods. */
function tolerationsOf(set: KubeObject): unknown[] {
  const network = at(set, "spec.template.spec.hostNetwork") === true ? ["network-unavailable"] : [];
  const of = (effect: string, ...keys: string[]): JsonMap[] =>
    keys.map((key) => ({ key: `node.kubernetes.io/${key}`, operator: "Exists", effect }));
  const added = [
    ...of("NoExecute", "not-ready", "unreachable"),
    ...of("NoSchedule", "disk-pressure", "memory-pressure", "pid-pressure", "unschedulable", ...network),
  ];
  const isAdded = (own: unknown): boolean =>
    added.some((one) => Object.keys(one).every((field) => sameJson(at(own, field), one[field])));
  return [...listAt(set, "spec.template.spec.tolerations").filter((own) => !isAdded(own)), ...added];
}

/** The scheduler binds the pod like any other; its node affinity allows only one node. */
export function podFor(set: KubeObject, hash: string, node: string): JsonMap {
  const affinity = at(set, "spec.template.spec.affinity") as { readonly nodeAffinity?: JsonMap } | undefined;
  const only = { nodeSelectorTerms: [{ matchFields: [{ key: "metadata.name", operator: "In", values: [node] }] }] };
  const generation = set.metadata.annotations?.["deprecated.daemonset.template.generation"];
  return podFrom(set, {
    labels: { [HASH]: hash, ...(generation !== undefined && { "pod-template-generation": generation }) },
    spec: {
      tolerations: tolerationsOf(set),
      affinity: { ...affinity, nodeAffinity: { ...affinity?.nodeAffinity, [REQUIRED]: only } },
    },
  });
}

function nodeOf(pod: KubeObject): string {
  const [term] = listAt(pod, `spec.affinity.nodeAffinity.${REQUIRED}.nodeSelectorTerms`);
  return (
    textAt(pod, "spec.nodeName") || ((listAt(listAt(term, "matchFields")[0], "values")[0] as string | undefined) ?? "")
  );
}

/** @param hash the revision hash of the DaemonSet's template */
export function planDaemons(
  set: KubeObject,
  hash: string,
  nodes: readonly KubeObject[],
  pods: readonly KubeObject[],
  now: number,
): DaemonPlan {
  const model = {
    ...set,
    spec: { ...(at(set, "spec.template.spec") as object), tolerations: tolerationsOf(set) },
  } as KubeObject;
  const named = (node: KubeObject): boolean => ["", node.metadata.name].includes(textAt(model, "spec.nodeName"));
  const wanted = nodes
    .filter((node) => named(node) && isNodeEligible(model, node))
    .map(({ metadata }) => metadata.name!);
  // a NoSchedule taint blocks new pods but evicts none
  const bearable = (node: KubeObject): boolean =>
    taintsOf(node).every((taint) => taint["effect"] !== "NoExecute" || tolerationOf(model, taint) !== undefined);
  const allowed = nodes
    .filter((node) => named(node) && matchesNodeAffinity(model, node) && bearable(node))
    .map(({ metadata }) => metadata.name!);
  const isCurrent = (pod: KubeObject): boolean => pod.metadata.labels?.[HASH] === hash;
  const isGoing = (pod: KubeObject): boolean => pod.metadata.deletionTimestamp !== undefined;
  const serves = (pod: KubeObject | undefined): boolean =>
    pod !== undefined && !isGoing(pod) && isAvailable(set, pod, now);
  const oldestFirst = [...pods].sort(
    (a, b) => Date.parse(a.metadata.creationTimestamp ?? "") - Date.parse(b.metadata.creationTimestamp ?? ""),
  );
  const on = (node: string): KubeObject[] => oldestFirst.filter((pod) => nodeOf(pod) === node);
  const rolls = textAt(set, "spec.updateStrategy.type") !== "OnDelete";
  const limit = (field: string, otherwise: number): number =>
    share(at(set, `spec.updateStrategy.rollingUpdate.${field}`) ?? otherwise, wanted.length, true);
  const surge = rolls ? limit("maxSurge", 0) : 0;

  const create = wanted.filter((node) => on(node).length === 0);
  const remove = pods.filter((pod) => !isGoing(pod) && (isPodTerminal(pod) || !allowed.includes(nodeOf(pod))));
  const staying = (node: string): KubeObject[] => on(node).filter((pod) => !isGoing(pod) && !remove.includes(pod));
  // one pod on each node; during a surge, an old and a new one
  for (const node of allowed)
    remove.push(
      ...staying(node).filter(
        (pod, index, all) => all.findIndex((other) => surge === 0 || isCurrent(other) === isCurrent(pod)) !== index,
      ),
    );

  const states = wanted.map((node) => ({
    node,
    old: staying(node).find((pod) => !isCurrent(pod)),
    fresh: staying(node).find(isCurrent),
  }));
  let spare =
    surge > 0
      ? surge - states.filter(({ old, fresh }) => old && fresh).length
      : Math.max(1, limit("maxUnavailable", 1));
  if (surge === 0) spare -= states.filter(({ old, fresh }) => !serves(old ?? fresh)).length;
  for (const { node, old, fresh } of rolls ? states : []) {
    if (old === undefined) continue;
    // an unavailable pod is replaced immediately; otherwise a failed update could not be rolled back
    if (fresh !== undefined) remove.push(...(serves(fresh) || !serves(old) ? [old] : []));
    else if (serves(old) && spare-- <= 0) continue;
    else if (surge > 0) create.push(node);
    else remove.push(old);
  }

  const first = wanted.flatMap((node) => on(node).slice(0, 1));
  const available = first.filter((pod) => isAvailable(set, pod, now)).length;
  const status = {
    currentNumberScheduled: first.length,
    numberMisscheduled: nodes.filter(({ metadata: { name = "" } }) => !wanted.includes(name) && on(name).length > 0)
      .length,
    desiredNumberScheduled: wanted.length,
    numberReady: first.filter(isReady).length,
    ...positive({
      observedGeneration: set.metadata.generation ?? 0,
      updatedNumberScheduled: first.filter(isCurrent).length,
      numberAvailable: available,
      numberUnavailable: wanted.length - available,
    }),
  };
  return { create, remove, status };
}
