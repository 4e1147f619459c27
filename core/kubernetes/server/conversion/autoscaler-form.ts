/**
 * Converts HorizontalPodAutoscalers between autoscaling/v1, whose only metric is CPU utilization, and the stored v2.
 * Fields that v1 lacks are kept in annotations, so an old client loses nothing when it writes an object back
 * (kubernetes pkg/apis/autoscaling/v1).
 */
import type { KubeObject } from "../../schema/index.ts";
import type { StoredForm } from "./event-form.ts";
import { at, isPlainObject, type JsonMap, listAt } from "../objects/kube-object.ts";

export const ANNOTATION_PREFIX = "autoscaling.alpha.kubernetes.io/";

/**
 * The fields of each metric source, as [v1 name, v2 path]. "@" stands for `target` in a spec and `current` in a status.
 */
const USE: readonly (readonly [string, string])[] = [
  ["name", "name"],
  ["@AverageUtilization", "@.averageUtilization"],
  ["@AverageValue", "@.averageValue"],
];
const SOURCES: Readonly<Record<string, readonly (readonly [string, string])[]>> = {
  resource: USE,
  containerResource: [...USE, ["container", "container"]],
  pods: [
    ["metricName", "metric.name"],
    ["selector", "metric.selector"],
    ["@AverageValue", "@.averageValue"],
  ],
  object: [
    ["target", "describedObject"],
    ["metricName", "metric.name"],
    ["selector", "metric.selector"],
    ["@Value", "@.value"],
    ["averageValue", "@.averageValue"],
  ],
  external: [
    ["metricName", "metric.name"],
    ["metricSelector", "metric.selector"],
    ["@Value", "@.value"],
    ["@AverageValue", "@.averageValue"],
  ],
};

type Which = "target" | "current";

function put(into: JsonMap, path: string, value: unknown): void {
  const [first = "", rest] = path.split(".");
  into[first] = rest === undefined ? value : { ...(into[first] as JsonMap | undefined), [rest]: value };
}

/** Converts a metric from v2 to v1 (`older`), or the reverse. */
export function renamedMetric(metric: JsonMap, which: Which, older: boolean): JsonMap {
  const made: JsonMap = { type: metric["type"] };
  for (const [source, names] of Object.entries(SOURCES)) {
    const given = metric[source];
    if (!isPlainObject(given)) continue;
    const of: JsonMap = {};
    for (const [first, second] of names.map(
      (pair) => pair.map((name) => name.replace("@", which)) as [string, string],
    )) {
      const value = at(given, older ? second : first);
      if (value !== undefined) put(of, older ? first : second, value);
    }
    const target = of["target"];
    if (!older && which === "target" && isPlainObject(target))
      target["type"] =
        target["averageUtilization"] !== undefined
          ? "Utilization"
          : target["averageValue"] !== undefined
            ? "AverageValue"
            : "Value";
    made[source] = of;
  }
  return made;
}

const isCpu = (metric: unknown): boolean => at(metric, "type") === "Resource" && at(metric, "resource.name") === "cpu";
/** undefined for a metric other than CPU utilization */
export const cpuUtilization = (metric: unknown, which: Which): unknown =>
  isCpu(metric) ? at(metric, `resource.${which}.averageUtilization`) : undefined;
export const cpuMetric = (which: Which, averageUtilization: unknown): JsonMap => ({
  type: "Resource",
  resource: { name: "cpu", [which]: { ...(which === "target" ? { type: "Utilization" } : {}), averageUtilization } },
});

function fromStored(object: KubeObject): KubeObject {
  const { metrics: _, behavior, ...spec } = (object["spec"] ?? {}) as JsonMap;
  const { currentMetrics: __, conditions, ...status } = (object["status"] ?? {}) as JsonMap;
  const metrics = listAt(object, "spec.metrics").filter(isPlainObject);
  const current = listAt(object, "status.currentMetrics").filter(isPlainObject);
  const busy = metrics.find((metric) => cpuUtilization(metric, "target") !== undefined);
  const kept: Record<string, unknown> = {
    metrics: metrics.filter((metric) => metric !== busy).map((metric) => renamedMetric(metric, "target", true)),
    "current-metrics": current.map((metric) => renamedMetric(metric, "current", true)),
    conditions: conditions ?? [],
    behavior: behavior ?? [],
  };
  const annotations = { ...object.metadata.annotations };
  for (const [name, value] of Object.entries(kept))
    if (!Array.isArray(value) || value.length > 0) annotations[`${ANNOTATION_PREFIX}${name}`] = JSON.stringify(value);
  const now = current.map((metric) => cpuUtilization(metric, "current")).find((value) => value !== undefined);
  return {
    ...object,
    apiVersion: "autoscaling/v1",
    metadata: Object.keys(annotations).length === 0 ? object.metadata : { ...object.metadata, annotations },
    spec: {
      ...spec,
      ...(busy === undefined ? {} : { targetCPUUtilizationPercentage: cpuUtilization(busy, "target") }),
    },
    status: { currentReplicas: 0, ...status, ...(now === undefined ? {} : { currentCPUUtilizationPercentage: now }) },
  };
}

function toStored(object: KubeObject): KubeObject {
  const { targetCPUUtilizationPercentage: target, ...spec } = (object["spec"] ?? {}) as JsonMap;
  const { currentCPUUtilizationPercentage: now, ...status } = (object["status"] ?? {}) as JsonMap;
  const { annotations = {}, ...metadata } = object.metadata;
  const own = Object.fromEntries(Object.entries(annotations).filter(([name]) => !name.startsWith(ANNOTATION_PREFIX)));
  const kept = (name: string): unknown => {
    try {
      return JSON.parse(annotations[`${ANNOTATION_PREFIX}${name}`] ?? "null");
    } catch {
      // a malformed annotation was edited by hand; its content is dropped, as in Kubernetes
      return null;
    }
  };
  const metrics = (name: string, which: Which): JsonMap[] =>
    [kept(name)]
      .flat()
      .filter(isPlainObject)
      .map((metric) => renamedMetric(metric, which, false));
  const current = metrics("current-metrics", "current");
  const conditions = kept("conditions");
  const behavior = kept("behavior");
  return {
    ...object,
    apiVersion: "autoscaling/v2",
    metadata: Object.keys(own).length === 0 ? metadata : { ...metadata, annotations: own },
    spec: {
      ...spec,
      metrics: [...(target === undefined ? [] : [cpuMetric("target", target)]), ...metrics("metrics", "target")],
      ...(isPlainObject(behavior) ? { behavior } : {}),
    },
    status: {
      ...status,
      currentMetrics: current.length > 0 ? current : now === undefined ? null : [cpuMetric("current", now)],
      ...(Array.isArray(conditions) ? { conditions } : {}),
    },
  };
}

export const AUTOSCALER_FORM: StoredForm = { toStored, fromStored };
