/**
 * The HorizontalPodAutoscaler controller (kubernetes pkg/controller/podautoscaler). As in a cluster without
 * metrics-server, there are no metrics, so it only keeps the replica count within its bounds and reports why it cannot
 * scale.
 */
import type { KubeObject } from "../schema/index.ts";
import { at, isPlainObject, type JsonMap, listAt, numberAt, sameJson, textAt } from "../server/objects/kube-object.ts";
import type { Cluster } from "./cluster.ts";
import { withCondition } from "../server/objects/conditions.ts";

const NAME = "horizontal-pod-autoscaler";

interface Condition extends JsonMap {
  readonly type: "AbleToScale" | "ScalingActive";
  readonly status: "True" | "False";
  readonly reason: string;
  readonly message: string;
}

const scaling = (status: Condition["status"], reason: string, message: string): Condition => ({
  type: "AbleToScale",
  status,
  reason,
  message,
});
const unscaled = (why: string): Condition =>
  scaling("False", "FailedGetScale", `the HPA controller was unable to get the target's current scale: ${why}`);

interface Target {
  readonly group: string;
  readonly plural: string;
  readonly object: KubeObject;
}

/** @returns the scale target, or the reason why it was not found */
async function targetOf(cluster: Cluster, scaler: KubeObject): Promise<Target | string> {
  const reference = at(scaler, "spec.scaleTargetRef");
  const [apiVersion, kind, name] = [
    textAt(reference, "apiVersion") || "v1",
    textAt(reference, "kind"),
    textAt(reference, "name"),
  ];
  const type = await cluster.api.byKind(apiVersion, kind);
  const group = apiVersion.includes("/") ? apiVersion.split("/")[0]! : "";
  if (type === undefined) return `no matches for kind "${kind}" in group "${group}"`;
  if (!type.scales) return "the server could not find the requested resource";
  const { plural } = type;
  const [object] = await cluster.api.list(group, plural, scaler.metadata.namespace!, { "metadata.name": name });
  return object === undefined
    ? `${plural}/scale${group === "" ? "" : `.${group}`} "${name}" not found`
    : { group, plural, object };
}

/** Why the first metric has no value. */
function noMetric(scaler: KubeObject): { readonly reason: string; readonly why: string; readonly what: string } {
  const metric = listAt(scaler, "spec.metrics").find(isPlainObject) ?? {};
  const type = textAt(metric, "type");
  const source = `${type.charAt(0).toLowerCase()}${type.slice(1)}`;
  const reason = `FailedGet${type}Metric`;
  if (type === "Resource" || type === "ContainerResource") {
    const name = textAt(metric, `${source}.name`);
    const sought = at(metric, `${source}.target.averageValue`) === undefined ? "utilization" : "usage";
    return {
      reason,
      what: `${name} ${type === "Resource" ? "resource" : "container resource"}`,
      why: `failed to get ${name} ${sought}: unable to get metrics for resource ${name}: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)`,
    };
  }
  const api = type === "External" ? "external" : "custom";
  const name = textAt(metric, `${source}.metric.name`);
  return {
    reason,
    what: `${name} ${type.toLowerCase()}`,
    why: `unable to get metric ${name}: unable to fetch metrics from ${api} metrics API: no ${api} metrics API (${api}.metrics.k8s.io) registered`,
  };
}

export async function syncAutoscalers(cluster: Cluster): Promise<void> {
  for (const scaler of cluster.all("horizontalpodautoscalers"))
    if (scaler.metadata.deletionTimestamp === undefined) await syncOne(cluster, scaler);
}

async function syncOne(cluster: Cluster, scaler: KubeObject): Promise<void> {
  const target = await targetOf(cluster, scaler);
  if (typeof target === "string") {
    await write(cluster, scaler, {}, [unscaled(target)]);
    return;
  }
  const replicas = numberAt(target.object, "spec.replicas", 1);
  const [least, most] = [numberAt(scaler, "spec.minReplicas", 1), numberAt(scaler, "spec.maxReplicas", 1)];
  const wanted = replicas === 0 ? 0 : Math.min(most, Math.max(least, replicas));
  if (wanted !== replicas) {
    await cluster.change(target.group, target.plural, target.object, "scale", NAME, (found) => ({
      ...found,
      spec: { ...(found["spec"] as JsonMap), replicas: wanted },
    }));
    const why =
      replicas > most
        ? "Current number of replicas above Spec.MaxReplicas"
        : "Current number of replicas below Spec.MinReplicas";
    await cluster.report(scaler, "Normal", "SuccessfulRescale", `New size: ${wanted}; reason: ${why}`, NAME);
    await write(cluster, scaler, { currentReplicas: replicas, desiredReplicas: wanted, lastScaleTime: cluster.now() }, [
      scaling("True", "SucceededRescale", `the HPA controller was able to update the target scale to ${wanted}`),
    ]);
    return;
  }
  const able = scaling("True", "SucceededGetScale", "the HPA controller was able to get the target's current scale");
  if (replicas === 0) {
    await write(cluster, scaler, { currentReplicas: 0, desiredReplicas: 0 }, [
      able,
      {
        type: "ScalingActive",
        status: "False",
        reason: "ScalingDisabled",
        message: "scaling is disabled since the replica count of the target is zero",
      },
    ]);
    return;
  }
  const { reason, why, what } = noMetric(scaler);
  const active: Condition = {
    type: "ScalingActive",
    status: "False",
    reason,
    message: `the HPA was unable to compute the replica count: ${why}`,
  };
  const reported = listAt(scaler, "status.conditions").some(
    (one) => at(one, "type") === active.type && at(one, "message") === active.message,
  );
  await write(cluster, scaler, { currentReplicas: replicas }, [able, active]);
  if (reported) return;
  const count = listAt(scaler, "spec.metrics").length;
  await cluster.report(scaler, "Warning", reason, why, NAME);
  await cluster.report(
    scaler,
    "Warning",
    "FailedComputeMetricsReplicas",
    `invalid metrics (${count} invalid out of ${count}), first error is: failed to get ${what} metric value: ${why}`,
    NAME,
  );
}

async function write(
  cluster: Cluster,
  scaler: KubeObject,
  changed: JsonMap,
  conditions: readonly Condition[],
): Promise<void> {
  const before = isPlainObject(scaler["status"]) ? scaler["status"] : {};
  const now = cluster.now();
  const status = {
    desiredReplicas: 0,
    currentMetrics: null,
    ...before,
    ...changed,
    conditions: conditions.reduce<readonly unknown[]>(
      (all, one) => withCondition(all, one, now),
      listAt(before, "conditions"),
    ),
  };
  if (!sameJson(before, status))
    await cluster.change("autoscaling", "horizontalpodautoscalers", scaler, "status", NAME, (found) => ({
      ...found,
      status,
    }));
}
