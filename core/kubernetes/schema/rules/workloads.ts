/**
 * Validation of Deployments and other workloads, Jobs and autoscalers (pkg/apis/apps, batch and autoscaling,
 * validation).
 */
import { cronProblem } from "../../../base/schedule/cron-problem.ts";
import { jobLabels, type KubeObject } from "../object.ts";
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { type Findings, items, type Json, missing, part, validateLabels } from "./findings.ts";
import { validatePodSpec } from "./pod.ts";
import { labelMap, labelSelector } from "./printed.ts";
import { validateSelector } from "./selectors.ts";
import { validateClaimSpec } from "./storage.ts";

/** A Job's name is the CronJob's name plus eleven characters for the scheduled time. */
const CRON_NAME_MAX = 52;
const UNLIKE = "`selector` does not match template `labels`";
const PERCENT = /^[0-9]+%$/;

function matches(selector: Json, labels: Json): boolean {
  const exact = Object.entries(part(selector, "matchLabels")).every(([key, value]) => labels[key] === value);
  return (
    exact &&
    items(selector["matchExpressions"]).every(({ key, operator, values }) => {
      const value = labels[String(key)];
      const among = Array.isArray(values) && values.includes(value);
      if (operator === "In") return among;
      if (operator === "NotIn") return !among;
      return operator === "Exists" ? value !== undefined : value === undefined;
    })
  );
}

/** Validates the selector, and that it matches the template's labels. */
function selection(findings: Findings, { kind }: KubeObject, spec: Json, labels: Json): void {
  const { selector } = spec;
  const unlike = (): void => findings.invalid("spec.template.metadata.labels", labelMap(labels), UNLIKE);
  if (!isPlainObject(selector)) {
    // for a DaemonSet, the schema makes clients require the selector
    if (kind !== "DaemonSet") findings.required("spec.selector");
    unlike();
    return;
  }
  const sound = validateSelector(findings, "spec.selector", selector);
  const empty =
    Object.keys(part(selector, "matchLabels")).length === 0 && items(selector["matchExpressions"]).length === 0;
  if (empty)
    findings.invalid(
      "spec.selector",
      labelSelector(selector),
      `empty selector is invalid for ${kind === "ReplicaSet" ? "deployment" : kind.toLowerCase()}`,
    );
  else if (!sound) {
    if (kind !== "DaemonSet")
      findings.invalid(
        "spec.selector",
        labelSelector(selector),
        kind === "StatefulSet" ? "" : "invalid label selector",
      );
  } else if (!matches(selector, labels)) unlike();
}

/** A number of pods, or a percentage of them. */
export function share(findings: Findings, field: string, value: unknown): void {
  findings.notNegative(field, value);
  if (!field.endsWith("maxSurge") && typeof value === "string" && PERCENT.test(value) && Number.parseInt(value) > 100)
    findings.invalid(field, value, "must not be greater than 100%");
  if (typeof value === "string" && !PERCENT.test(value)) {
    findings.invalid(
      field,
      value,
      "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')",
    );
  }
}

function deployment(findings: Findings, spec: Json): void {
  const strategy = part(spec, "strategy");
  const { type } = strategy;
  const rolling = part(strategy, "rollingUpdate");
  if (type !== undefined && type !== "Recreate" && type !== "RollingUpdate") {
    findings.add("FieldValueNotSupported", "spec.strategy", 'supported values: "Recreate", "RollingUpdate"', {
      Type: type,
      RollingUpdate: null,
    });
  }
  if (type === "Recreate" && strategy["rollingUpdate"] !== undefined)
    findings.add(
      "FieldValueForbidden",
      "spec.strategy.rollingUpdate",
      "may not be specified when strategy `type` is 'Recreate'",
    );
  for (const name of ["maxUnavailable", "maxSurge"])
    share(findings, `spec.strategy.rollingUpdate.${name}`, rolling[name]);
  const zero = (value: unknown): boolean => value === 0 || value === "0" || value === "0%";
  if (zero(rolling["maxSurge"]) && zero(rolling["maxUnavailable"])) {
    findings.invalid(
      "spec.strategy.rollingUpdate.maxUnavailable",
      rolling["maxUnavailable"],
      "may not be 0 when `maxSurge` is 0",
    );
  }
  const deadline = spec["progressDeadlineSeconds"];
  if (typeof deadline === "number" && deadline <= Number(spec["minReadySeconds"] ?? 0))
    findings.invalid("spec.progressDeadlineSeconds", deadline, "must be greater than minReadySeconds");
}

function statefulSet(findings: Findings, spec: Json): void {
  if (findings.has("statefulSetClaims"))
    for (const [index, claim] of items(spec["volumeClaimTemplates"]).entries())
      validateClaimSpec(findings, `spec.volumeClaimTemplates[${index}].spec`, part(claim, "spec"));
  if (findings.has("statefulSetServiceName") && !missing(spec, "serviceName"))
    findings.name("spec.serviceName", spec["serviceName"], "label");
  const { type, rollingUpdate } = part(spec, "updateStrategy");
  if (type === "OnDelete" && isPlainObject(rollingUpdate))
    findings.invalid(
      "spec.updateStrategy.rollingUpdate",
      { Partition: rollingUpdate["partition"] ?? 0, MaxUnavailable: rollingUpdate["maxUnavailable"] ?? null },
      "only allowed for updateStrategy 'RollingUpdate'",
    );
}

export function workload(findings: Findings, object: KubeObject): void {
  const spec = part(object, "spec");
  const labels = part(part(part(spec, "template"), "metadata"), "labels");
  for (const field of ["replicas", "minReadySeconds", "revisionHistoryLimit"])
    findings.notNegative(`spec.${field}`, spec[field]);
  selection(findings, object, spec, labels);
  podTemplate(findings, spec);
  if (object.kind === "Deployment") deployment(findings, spec);
  if (object.kind === "StatefulSet") statefulSet(findings, spec);
  const { type = "RollingUpdate" } = part(spec, "updateStrategy");
  if (type === "RollingUpdate" || type === "OnDelete") return;
  const printed = { Type: type, RollingUpdate: null };
  if (object.kind === "StatefulSet")
    findings.invalid("spec.updateStrategy", printed, "must be 'RollingUpdate' or 'OnDelete'");
  else
    findings.add(
      "FieldValueNotSupported",
      "spec.updateStrategy",
      'supported values: "RollingUpdate", "OnDelete"',
      printed,
    );
}

/** The predecessor of the ReplicaSet; its selector is a plain label map. */
export function replicationController(findings: Findings, object: KubeObject): void {
  const spec = part(object, "spec");
  const selector = part(spec, "selector");
  const chooses = Object.keys(selector).length > 0;
  findings.notNegative("spec.minReadySeconds", spec["minReadySeconds"]);
  if (!chooses) findings.required("spec.selector");
  findings.notNegative("spec.replicas", spec["replicas"]);
  if (!isPlainObject(spec["template"])) {
    findings.required("spec.template");
    return;
  }
  const labels = part(part(part(spec, "template"), "metadata"), "labels");
  if (chooses && !matches({ matchLabels: selector }, labels))
    findings.invalid("spec.template.metadata.labels", labelMap(labels), UNLIKE);
  podTemplate(findings, spec);
}

/** Validates the template of long-running pods. */
function podTemplate(findings: Findings, spec: Json): void {
  const template = part(spec, "template");
  validateLabels(findings, "spec.template.labels", part(part(template, "metadata"), "labels"));
  const pod = part(template, "spec");
  // a StatefulSet's claim templates become pod volumes, and replace volumes of the same name
  const names = new Set(items(spec["volumeClaimTemplates"]).map((claim) => part(claim, "metadata")["name"]));
  const claims = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = items(pod["volumes"]).filter(({ name }) => !names.has(name));
  validatePodSpec(
    findings,
    "spec.template.spec",
    claims.length === 0 ? pod : { ...pod, volumes: [...claims, ...others] },
  );
  const policy = pod["restartPolicy"];
  if (policy !== undefined && policy !== "Always")
    findings.add("FieldValueNotSupported", "spec.template.spec.restartPolicy", 'supported values: "Always"', policy);
}

export function job(findings: Findings, object: KubeObject): void {
  const spec = part(object, "spec");
  const labels = part(part(part(spec, "template"), "metadata"), "labels");
  const { selector } = spec;
  const { name = "", uid } = object.metadata;
  if (spec["manualSelector"] !== true && isPlainObject(selector) && uid !== undefined) {
    const own = jobLabels(name, uid);
    for (const [label, value] of Object.entries(own))
      if (labels[label] !== value)
        findings.invalid(`spec.template.metadata.labels[${label}]`, labelMap(labels), `must be '${value}'`);
    if (!matches(selector, own))
      findings.invalid("spec.selector", labelSelector(selector), "`selector` not auto-generated");
  }
  jobSpec(findings, "spec", spec);
  if (spec["manualSelector"] === true && !isPlainObject(selector)) findings.required("spec.selector");
  if (isPlainObject(selector) ? !matches(selector, labels) : spec["manualSelector"] === true)
    findings.invalid("spec.template.metadata.labels", labelMap(labels), UNLIKE);
}

function jobSpec(findings: Findings, path: string, spec: Json): void {
  for (const field of [
    "parallelism",
    "completions",
    "backoffLimit",
    "activeDeadlineSeconds",
    "ttlSecondsAfterFinished",
  ])
    findings.notNegative(`${path}.${field}`, spec[field]);
  if (spec["completionMode"] === "Indexed" && typeof spec["completions"] !== "number")
    findings.required(`${path}.completions`, "when completion mode is Indexed");
  validateLabels(findings, `${path}.template.labels`, part(part(part(spec, "template"), "metadata"), "labels"));
  const pod = part(part(spec, "template"), "spec");
  validatePodSpec(findings, `${path}.template.spec`, pod);
  if (pod["restartPolicy"] === "Always")
    findings.required(`${path}.template.spec.restartPolicy`, 'valid values: "OnFailure", "Never"');
  else findings.oneOf(`${path}.template.spec.restartPolicy`, pod["restartPolicy"], ["OnFailure", "Never"]);
}

function isTimeZone(name: string): boolean {
  // each part of a zone's name begins with a capital; the comparison below misses this for an alias, such as etc/utc
  if (/(^|\/)[a-z]/.test(name)) return false;
  try {
    // time zones are case-sensitive file names in Go; Intl returns an alias for some, such as Asia/Kolkata
    const known = new Intl.DateTimeFormat("en", { timeZone: name }).resolvedOptions().timeZone;
    return known === name || known.toLowerCase() !== name.toLowerCase();
  } catch {
    return false;
  }
}

export function cronJob(findings: Findings, object: KubeObject): void {
  const spec = part(object, "spec");
  const schedule = String(spec["schedule"] ?? "");
  const problem = cronProblem(schedule);
  if (schedule === "") findings.required("spec.schedule");
  else if (schedule.includes("TZ"))
    findings.invalid("spec.schedule", schedule, "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
  else if (problem !== undefined) findings.invalid("spec.schedule", schedule, problem);
  findings.notNegative("spec.startingDeadlineSeconds", spec["startingDeadlineSeconds"]);
  findings.oneOf("spec.concurrencyPolicy", spec["concurrencyPolicy"], ["Allow", "Forbid", "Replace"]);
  if (spec["timeZone"] === "") findings.invalid("spec.timeZone", "", "timeZone must be nil or non-empty string");
  else if (typeof spec["timeZone"] === "string" && !isTimeZone(spec["timeZone"]))
    findings.invalid("spec.timeZone", spec["timeZone"], `unknown time zone ${spec["timeZone"]}`);
  jobSpec(findings, "spec.jobTemplate.spec", part(part(spec, "jobTemplate"), "spec"));
  if ((object.metadata.name ?? "").length > CRON_NAME_MAX)
    findings.invalid("metadata.name", object.metadata.name, `must be no more than ${CRON_NAME_MAX} characters`);
}

/** The field that describes each metric type. */
const METRICS: Readonly<Record<string, string>> = {
  Resource: "resource",
  ContainerResource: "containerResource",
  Pods: "pods",
  Object: "object",
  External: "external",
};

export function autoscaler(findings: Findings, object: KubeObject): void {
  const spec = part(object, "spec");
  const target = part(spec, "scaleTargetRef");
  const [min, max] = [Number(spec["minReplicas"] ?? 1), Number(spec["maxReplicas"] ?? 0)];
  if (min < 1) findings.invalid("spec.minReplicas", min, "must be greater than or equal to 1");
  if (max === 0) findings.required("spec.maxReplicas", "must be set and greater than 0");
  if (max < 0) findings.invalid("spec.maxReplicas", max, "must be greater than or equal to 1");
  if (max < min) findings.invalid("spec.maxReplicas", max, "must be greater than or equal to `minReplicas`");
  findings.given("spec.scaleTargetRef", target, "kind", "name");
  const apiVersion = String(target["apiVersion"] ?? "");
  // the only scalable kind of the core group
  if (
    findings.has("autoscalerTargetGroup") &&
    !/^[^/]+\//.test(apiVersion) &&
    target["kind"] !== "ReplicationController"
  )
    findings.invalid("spec.scaleTargetRef.apiVersion", apiVersion, "apiVersion must specify API group");
  if (min === 0 && !items(spec["metrics"]).some(({ type }) => type === "Object" || type === "External"))
    findings.forbidden(
      "spec.metrics",
      "must specify at least one Object or External metric to support scaling to zero replicas",
    );
  for (const [index, metric] of items(spec["metrics"]).entries()) {
    const source = METRICS[String(metric["type"])];
    if (source !== undefined && metric[source] === undefined)
      findings.required(`spec.metrics[${index}].${source}`, "must populate information for the given metric source");
  }
}
