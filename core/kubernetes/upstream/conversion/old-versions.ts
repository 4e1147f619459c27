/** Beta versions that are no longer served. An object stays in one until it is next written, even after upgrades. */
import type { KubeObject } from "../../schema/object.ts";
import { DEFINITION_FORM } from "../../server/conversion/definition-form.ts";
import { at, isPlainObject, sameJson, textAt } from "../../server/objects/kube-object.ts";
import { annotate, type Conversions, inVersions, objectsAt, take, takeAnnotation } from "./step.ts";

function definition(object: KubeObject): KubeObject {
  // Definitions from before this field existed keep unknown fields.
  for (const spec of objectsAt(object, "spec")) spec["preserveUnknownFields"] ??= true;
  return DEFINITION_FORM.fromStored(object);
}

function ingress(object: KubeObject): void {
  for (const backend of [
    ...objectsAt(object, "spec.backend"),
    ...objectsAt(object, "spec.rules[].http.paths[].backend"),
  ]) {
    const [name, port] = [take(backend, "serviceName"), take(backend, "servicePort")];
    if (name || port) backend["service"] = { name, port: typeof port === "string" ? { name: port } : { number: port } };
  }
  for (const spec of objectsAt(object, "spec")) spec["defaultBackend"] = take(spec, "backend");
  // Required in v1; this is the default of v1beta1 in every release that serves both.
  for (const path of objectsAt(object, "spec.rules[].http.paths[]")) path["pathType"] ??= "ImplementationSpecific";
}

/**
 * An empty selector matches no pod in v1beta1 and every pod in v1, so each version has a label for the other meaning.
 */
function disruptionBudget(object: KubeObject): void {
  const key = "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match";
  const selecting = (operator: string): unknown => ({ matchExpressions: [{ key, operator }] });
  for (const spec of objectsAt(object, "spec")) {
    if (sameJson(spec["selector"], {})) spec["selector"] = selecting("Exists");
    else if (sameJson(spec["selector"], selecting("DoesNotExist"))) spec["selector"] = {};
  }
}

function endpointSlice(object: KubeObject): void {
  for (const endpoint of objectsAt(object, "endpoints[]")) {
    const topology = take(endpoint, "topology");
    if (!isPlainObject(topology)) continue;
    endpoint["zone"] = take(topology, "topology.kubernetes.io/zone");
    if (topology["kubernetes.io/hostname"] === endpoint["nodeName"]) delete topology["kubernetes.io/hostname"];
    endpoint["deprecatedTopology"] = topology;
  }
}

function priorityLevel(object: KubeObject): void {
  takeAnnotation(object, "flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares");
  for (const limited of objectsAt(object, "spec.limited"))
    limited["nominalConcurrencyShares"] ??= take(limited, "assuredConcurrencyShares");
}

function deployment(object: KubeObject): void {
  if (at(object, "spec.rollbackTo") !== undefined)
    annotate(object, "deprecated.deployment.rollback.to", textAt(object, "spec.rollbackTo.revision") || "0");
  for (const spec of objectsAt(object, "spec")) delete spec["rollbackTo"];
}

function daemonSet(object: KubeObject): void {
  annotate(object, "deprecated.daemonset.template.generation", textAt(object, "spec.templateGeneration") || "0");
  for (const spec of objectsAt(object, "spec")) delete spec["templateGeneration"];
}

const FLOW_CONTROL = ["v1alpha1", "v1beta1", "v1beta2", "v1beta3"].map((one) => `flowcontrol.apiserver.k8s.io/${one}`);

export const OLD_VERSIONS: Conversions = {
  ...inVersions("CustomResourceDefinition", ["apiextensions.k8s.io/v1beta1"], { up: definition }),
  ...inVersions("Ingress", ["extensions/v1beta1", "networking.k8s.io/v1beta1"], { up: ingress }),
  ...inVersions("PodDisruptionBudget", ["policy/v1beta1"], { up: disruptionBudget }),
  ...inVersions("EndpointSlice", ["discovery.k8s.io/v1alpha1", "discovery.k8s.io/v1beta1"], { up: endpointSlice }),
  ...inVersions("PriorityLevelConfiguration", FLOW_CONTROL, { up: priorityLevel }),
  ...inVersions("Deployment", ["extensions/v1beta1", "apps/v1beta1"], { up: deployment }),
  ...inVersions("DaemonSet", ["extensions/v1beta1"], { up: daemonSet }),
};
