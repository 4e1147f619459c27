/**
 * HorizontalPodAutoscalers of autoscaling/v1, the stored version before Kubernetes 1.24. What v1 has no field for is
 * JSON in annotations, which must match the API server's to the byte.
 */
import { jsonText, jsonValue } from "../../schema/json-text.ts";
import type { KubeObject } from "../../schema/object.ts";
import { complete } from "../../schema/read.ts";
import {
  ANNOTATION_PREFIX,
  cpuMetric,
  cpuUtilization,
  renamedMetric,
} from "../../server/conversion/autoscaler-form.ts";
import { at, isPlainObject, type JsonMap } from "../../server/objects/kube-object.ts";
import { upstreamTypes } from "../types.ts";
import { annotate, type Conversions, objectsAt, take, takeAnnotation } from "./step.ts";

/** The default when v1 specifies no metric. */
const DEFAULT_CPU_UTILIZATION = 80;

/** The first minor release of Kubernetes whose scaling rules have a tolerance. */
const HAS_TOLERANCE = 33;

const inV1 = (message: string, value: JsonMap): JsonMap =>
  complete(upstreamTypes(`autoscaling/v1.${message}`), value, upstreamTypes);

/** The annotation has the field names of Kubernetes' internal type, and null for what is not set. */
function annotatedRules(rules: unknown, release: number): JsonMap | null {
  if (!isPlainObject(rules)) return null;
  const policies = objectsAt(rules, "policies[]");
  return {
    StabilizationWindowSeconds: rules["stabilizationWindowSeconds"] ?? null,
    SelectPolicy: rules["selectPolicy"] ?? null,
    Policies: policies.map(({ type, value, periodSeconds }) => ({
      Type: type,
      Value: value,
      PeriodSeconds: periodSeconds,
    })),
    Tolerance: rules["tolerance"] ?? (release < HAS_TOLERANCE ? undefined : null),
  };
}

function withLowercaseNames(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withLowercaseNames);
  if (!isPlainObject(value)) return value;
  const lowercase = (name: string): string => name.charAt(0).toLowerCase() + name.slice(1);
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [lowercase(name), withLowercaseNames(one)]));
}

function down(object: KubeObject, release: number): void {
  const [spec = {}] = objectsAt(object, "spec");
  const [status = {}] = objectsAt(object, "status");
  const keep = (name: string, value: JsonMap | JsonMap[]): void => {
    if (Array.isArray(value) && value.length === 0) return;
    // Go's encoder escapes these for HTML.
    const text = jsonText(value).replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);
    annotate(object, ANNOTATION_PREFIX + name, text);
  };
  const metrics = objectsAt(spec, "metrics[]");
  const current = objectsAt(status, "currentMetrics[]");
  const others = metrics.filter((metric) => cpuUtilization(metric, "target") === undefined);
  keep(
    "metrics",
    others.map((metric) => inV1("MetricSpec", renamedMetric(metric, "target", true))),
  );
  keep(
    "current-metrics",
    current.map((metric) => inV1("MetricStatus", renamedMetric(metric, "current", true))),
  );
  keep(
    "conditions",
    objectsAt(status, "conditions[]").map((one) => inV1("HorizontalPodAutoscalerCondition", one)),
  );
  const behavior = take(spec, "behavior");
  if (isPlainObject(behavior))
    keep("behavior", {
      ScaleUp: annotatedRules(behavior["scaleUp"], release),
      ScaleDown: annotatedRules(behavior["scaleDown"], release),
    });
  const isSet = (value: unknown): boolean => value !== undefined;
  spec["targetCPUUtilizationPercentage"] = metrics.map((one) => cpuUtilization(one, "target")).find(isSet);
  status["currentCPUUtilizationPercentage"] = current.map((one) => cpuUtilization(one, "current")).findLast(isSet);
  delete spec["metrics"];
  delete status["currentMetrics"];
  delete status["conditions"];
}

function up(object: KubeObject): void {
  const [spec = {}] = objectsAt(object, "spec");
  const [status = {}] = objectsAt(object, "status");
  const kept = (name: string): unknown => {
    const text = takeAnnotation(object, ANNOTATION_PREFIX + name);
    try {
      return typeof text === "string" ? jsonValue(text) : undefined;
    } catch {
      // The API server ignores a malformed annotation too.
      return undefined;
    }
  };
  const keptList = (name: string): JsonMap[] => [kept(name)].flat().filter(isPlainObject);
  const metrics = keptList("metrics").map((metric) => renamedMetric(metric, "target", false));
  // v1 must give an object metric a value, so it has "0" beside an average.
  for (const target of objectsAt({ metrics }, "metrics[].object.target"))
    if (target["averageValue"] !== undefined && target["value"] === "0") delete target["value"];
  const target = take(spec, "targetCPUUtilizationPercentage");
  if (target !== undefined || metrics.length === 0)
    metrics.push(cpuMetric("target", target ?? DEFAULT_CPU_UTILIZATION));
  spec["metrics"] = metrics;
  const behavior = withLowercaseNames(kept("behavior"));
  if ((at(behavior, "scaleUp") ?? at(behavior, "scaleDown") ?? null) !== null) spec["behavior"] = behavior;
  const current = keptList("current-metrics").map((metric) => renamedMetric(metric, "current", false));
  const now = take(status, "currentCPUUtilizationPercentage");
  status["currentMetrics"] = current.length > 0 || now === undefined ? current : [cpuMetric("current", now)];
  status["conditions"] = keptList("conditions");
}

export const AUTOSCALERS: Conversions = { "autoscaling/v1 HorizontalPodAutoscaler": { up, down } };
