/** Says why an object that is due for deletion still exists. Pure. */
import type { Wait } from "../../contract/kubernetes/object-relations.ts";
import { linkTo, type ObjectFacts, type ObjectGraph } from "./object-graph.ts";

const BLOCKERS_MAX = 8;

export function waitsOf(object: ObjectFacts, graph: ObjectGraph): Wait[] {
  if (object.deletedAt === null) return graph.isGarbage(object) ? [{ on: "garbage-collector" }] : [];
  const finalizers = object.finalizers.map((finalizer): Wait => {
    const all = blockersOf(object, finalizer, graph);
    // An object with a finalizer is the likely cause.
    const first = all.toSorted((a, b) => b.finalizers.length - a.finalizers.length).slice(0, BLOCKERS_MAX);
    const blockers = first.map((one) => ({ ...linkTo(one), finalizers: one.finalizers }));
    return { on: "finalizer", finalizer, blockers, count: all.length };
  });
  if (object.resource === "namespaces") return [...finalizers, ...namespaceWaits(object, graph)];
  if (object.resource !== "pods" || object.graceSeconds === 0) return finalizers;
  const node = graph.objects.find(({ resource, name }) => resource === "minions" && name === object.node);
  const isReady = node?.conditions.some(({ type, holds }) => type === "Ready" && holds);
  const isUnchecked = node === undefined ? graph.coverage.partial : node.kind === "";
  const nodeState = isUnchecked ? "unchecked" : isReady === undefined ? "missing" : isReady ? "ready" : "not-ready";
  return [{ on: "kubelet", node: object.node, nodeState, until: object.deletedAt }, ...finalizers];
}

function blockersOf(object: ObjectFacts, finalizer: string, graph: ObjectGraph): readonly ObjectFacts[] {
  switch (finalizer) {
    case "foregroundDeletion":
      return graph
        .dependentsOf(object.uid)
        .filter(({ owners }) => owners.some(({ uid, blocks }) => uid === object.uid && blocks));
    case "orphan":
      return graph.dependentsOf(object.uid);
    case "kubernetes":
    case "customresourcecleanup.apiextensions.k8s.io":
      return graph.contentsOf(object);
    case "kubernetes.io/pvc-protection":
      return graph.objects.filter(
        ({ resource, namespace, claims }) =>
          resource === "pods" && namespace === object.namespace && claims.includes(object.name),
      );
    default:
      return [];
  }
}

function namespaceWaits({ conditions }: ObjectFacts, graph: ObjectGraph): Wait[] {
  const holding = conditions.filter(({ holds }) => holds);
  const discovery = holding.find(({ type }) => type === "NamespaceDeletionDiscoveryFailure")?.message ?? "";
  const services = graph.objects.flatMap((service): Wait[] => {
    const available = service.conditions.find(({ type }) => type === "Available");
    // The APIService v1beta1.metrics.k8s.io serves metrics.k8s.io/v1beta1.
    const isReported = discovery.includes(service.name.replace(/^([^.]*)\.(.*)$/, "$2/$1"));
    return service.kind === "APIService" && available?.holds === false && isReported
      ? [{ on: "api-service", service: linkTo(service), message: available.message }]
      : [];
  });
  return [...services, ...holding.map(({ type, message }): Wait => ({ on: "condition", type, message }))];
}
