/** Validation of a pod spec, in a pod or a template: its containers, volumes and scheduling constraints. */
import { type KubeObject, MIRROR } from "../object.ts";
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { validateContainer, validateSeccomp } from "./container.ts";
import { type Findings, items, type Json, missing, part, qualified, validateLabels } from "./findings.ts";
import { validateVolumes } from "./pod-volumes.ts";
import { validateNodeSelector, validateSelector } from "./selectors.ts";

export const EFFECTS = ["NoSchedule", "PreferNoSchedule", "NoExecute"];

export function toleration(findings: Findings, where: string, one: Json): void {
  const { operator, value, effect = "" } = one;
  if (!missing(one, "key")) qualified(findings, `${where}.key`, one["key"]);
  else if (operator !== "Exists")
    findings.invalid(
      `${where}.operator`,
      operator ?? "",
      'operator must be Exists when `key` is empty, which means "match all values and all keys"',
    );
  if (one["tolerationSeconds"] !== undefined && effect !== "NoExecute")
    findings.invalid(`${where}.effect`, effect, "effect must be 'NoExecute' when `tolerationSeconds` is set");
  if (operator === "Exists" && !missing(one, "value"))
    findings.invalid(`${where}.operator`, value, "value must be empty when `operator` is 'Exists'");
  if (operator === undefined || operator === "Equal") findings.name(`${where}.operator`, value, "labelValue");
  findings.oneOf(`${where}.operator`, operator, ["Equal", "Exists"]);
  findings.oneOf(`${where}.effect`, effect, EFFECTS);
}

function spread(findings: Findings, path: string, all: readonly Json[]): void {
  const pairOf = (one: Json): string => `{${String(one["topologyKey"])}, ${String(one["whenUnsatisfiable"])}}`;
  for (const [index, one] of all.entries()) {
    const where = `${path}[${index}]`;
    if (Number(one["maxSkew"]) <= 0) findings.invalid(`${where}.maxSkew`, one["maxSkew"], "must be greater than zero");
    if (missing(one, "topologyKey")) findings.required(`${where}.topologyKey`, "can not be empty");
    findings.mustBe(`${where}.whenUnsatisfiable`, one["whenUnsatisfiable"], ["DoNotSchedule", "ScheduleAnyway"]);
    if (all.slice(index + 1).some((later) => pairOf(later) === pairOf(one)))
      findings.duplicate(`${where}.{topologyKey, whenUnsatisfiable}`, pairOf(one));
    validateSelector(findings, `${where}.labelSelector`, part(one, "labelSelector"));
  }
}

/** Checks for host port conflicts among containers that run at the same time. */
function hostPorts(findings: Findings, path: string, containers: readonly Json[]): void {
  const taken = containers.flatMap((one, index) =>
    items(one["ports"]).flatMap(({ hostPort = 0, hostIP = "", protocol }, at) =>
      hostPort === 0
        ? []
        : [{ field: `${path}[${index}].ports[${at}].hostPort`, port: [protocol, hostIP, hostPort].join("/") }],
    ),
  );
  findings.distinct(
    taken.map(({ port }) => port),
    (index) => taken[index]!.field,
  );
}

export function validatePodSpec(findings: Findings, path: string, spec: Json): void {
  const volumes = validateVolumes(findings, `${path}.volumes`, items(spec["volumes"]));
  if (items(spec["containers"]).length === 0) findings.required(`${path}.containers`);
  const names = new Set<unknown>();
  for (const list of ["containers", "initContainers"]) {
    for (const [index, one] of items(spec[list]).entries()) {
      const where = `${path}.${list}[${index}]`;
      findings.label(`${where}.name`, one["name"]);
      if (names.has(one["name"])) findings.duplicate(`${where}.name`, one["name"]);
      names.add(one["name"]);
      validateContainer(findings, where, one, volumes);
      if (list === "initContainers" && one["restartPolicy"] !== undefined)
        findings.mustBe(`${where}.restartPolicy`, one["restartPolicy"], ["Always"]);
    }
  }
  hostPorts(findings, `${path}.containers`, items(spec["containers"]));
  if (spec["serviceAccountName"] !== undefined)
    findings.name(`${path}.serviceAccountName`, spec["serviceAccountName"], "subdomain");
  findings.oneOf(`${path}.restartPolicy`, spec["restartPolicy"], ["Always", "OnFailure", "Never"]);
  findings.oneOf(`${path}.dnsPolicy`, spec["dnsPolicy"], [
    "ClusterFirstWithHostNet",
    "ClusterFirst",
    "Default",
    "None",
  ]);
  validateLabels(findings, `${path}.nodeSelector`, spec["nodeSelector"]);
  validateSeccomp(findings, path, spec);
  const nodes = part(part(spec, "affinity"), "nodeAffinity")["requiredDuringSchedulingIgnoredDuringExecution"];
  if (isPlainObject(nodes))
    validateNodeSelector(
      findings,
      `${path}.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution`,
      nodes,
    );
  for (const [index, gate] of items(spec["readinessGates"]).entries())
    qualified(findings, `${path}.readinessGates[${index}].conditionType`, gate["conditionType"]);
  spread(findings, `${path}.topologySpreadConstraints`, items(spec["topologySpreadConstraints"]));
  for (const name of ["hostname", "subdomain"])
    if (!missing(spec, name)) findings.name(`${path}.${name}`, spec[name], "label");
  if (!missing(spec, "nodeName")) findings.name(`${path}.nodeName`, spec["nodeName"], "subdomain");
  findings.between(`${path}.activeDeadlineSeconds`, spec["activeDeadlineSeconds"], 1);
  for (const [index, one] of items(spec["tolerations"]).entries())
    toleration(findings, `${path}.tolerations[${index}]`, one);
}

export function pod(findings: Findings, object: KubeObject): void {
  const mirror = object.metadata.annotations?.[MIRROR];
  if (mirror !== undefined && missing(part(object, "spec"), "nodeName"))
    findings.invalid(
      `metadata.annotations[${MIRROR}]`,
      mirror,
      "must set spec.nodeName if mirror pod annotation is set",
    );
  validatePodSpec(findings, "spec", part(object, "spec"));
}
