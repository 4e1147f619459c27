/** The /scale subresource, and HorizontalPodAutoscalers in v1 and v2. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const autoscaling = define(
  "autoscaling",
  `
message CrossVersionObjectReference atomic ; An object, by kind and name.
1 kind string ! required ; The kind.
2 name string ! required ; The name.
3 apiVersion string ; Group and version of the kind.

message HorizontalPodAutoscaler ; Scales the number of replicas automatically, based on metrics.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec autoscaling.HorizontalPodAutoscalerSpec ! ; The desired state.
3 status autoscaling.HorizontalPodAutoscalerStatus ! ; The observed state, populated by the system.

message HorizontalPodAutoscalerSpec
1 scaleTargetRef autoscaling.CrossVersionObjectReference ! required ; The resource to scale.
2 minReplicas int32 * ; The minimum number of replicas.
3 maxReplicas int32 ! required ; The maximum number of replicas.
4 targetCPUUtilizationPercentage int32 * ; The target CPU utilization, as a percentage of the requested CPU.

message HorizontalPodAutoscalerStatus
1 observedGeneration int64 * ; The generation of the object that this status is based on.
2 lastScaleTime Time * ; When the number of replicas was last changed.
3 currentReplicas int32 ! required ; The current number of replicas.
4 desiredReplicas int32 ! required ; The desired number of replicas.
5 currentCPUUtilizationPercentage int32 * ; The current CPU utilization, as a percentage of the requested CPU.

message Scale ; The current and desired number of replicas.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec autoscaling.ScaleSpec ! ; The desired state.
3 status autoscaling.ScaleStatus ! ; The observed state, populated by the system.

message ScaleSpec ; The desired number of replicas.
1 replicas int32 default=0 ; The number of replicas.

message ScaleStatus ; The current number of replicas.
1 replicas int32 ! required ; The number of replicas.
2 selector string ; The selector for the objects that this applies to.
`,
);

/** v2, the storage version, with arbitrary metrics and scaling behavior. */
const autoscaling2 = define(
  "autoscaling2",
  `
message ContainerResourceMetricSource
1 name string ! required ; The resource: cpu or memory.
2 target autoscaling2.MetricTarget ! required ; The target value.
3 container string ! required ; The name of the container.

message ContainerResourceMetricStatus
1 name string ! required ; The resource: cpu or memory.
2 current autoscaling2.MetricValueStatus ! required ; The current value.
3 container string ! required ; The name of the container.

message CrossVersionObjectReference ; An object, by kind and name.
1 kind string ! required ; The kind.
2 name string ! required ; The name.
3 apiVersion string ; Group and version of the kind.

message ExternalMetricSource
1 metric autoscaling2.MetricIdentifier ! required ; The metric.
2 target autoscaling2.MetricTarget ! required ; The target value.

message ExternalMetricStatus
1 metric autoscaling2.MetricIdentifier ! required ; The metric.
2 current autoscaling2.MetricValueStatus ! required ; The current value.

message HPAScalingPolicy ; A limit on the change within a period.
1 type string ! required ; Pods or Percent.
2 value int32 ! required ; The amount of change allowed.
3 periodSeconds int32 ! required ; The length of the period.

message HPAScalingRules ; The scaling behavior for one direction.
1 selectPolicy string * ; Which policy applies: Max, Min or Disabled.
2 policies []autoscaling2.HPAScalingPolicy ; A limit on the change within a period.
3 stabilizationWindowSeconds int32 * ; For how many seconds past recommendations are considered.
4 tolerance Quantity * ; The relative deviation from the target that causes no scaling.

message HorizontalPodAutoscaler ; Scales the number of replicas automatically, based on metrics.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec autoscaling2.HorizontalPodAutoscalerSpec ! ; The desired state.
3 status autoscaling2.HorizontalPodAutoscalerStatus ! ; The observed state, populated by the system.

message HorizontalPodAutoscalerBehavior
1 scaleUp autoscaling2.HPAScalingRules * ; The rules for scaling up.
2 scaleDown autoscaling2.HPAScalingRules * ; The rules for scaling down.

message HorizontalPodAutoscalerCondition
1 type string ! required ; The type.
2 status string ! required ; The status.
3 lastTransitionTime Time ! ; The time of the last status change.
4 reason string ; A machine-readable reason.
5 message string ; A human-readable message.

message HorizontalPodAutoscalerSpec
1 scaleTargetRef autoscaling2.CrossVersionObjectReference ! required ; The resource to scale.
2 minReplicas int32 * ; The minimum number of replicas.
3 maxReplicas int32 ! required ; The maximum number of replicas.
4 metrics []autoscaling2.MetricSpec ; The metrics that determine the replica count; the highest result is used.
5 behavior autoscaling2.HorizontalPodAutoscalerBehavior * ; The scaling behavior in both directions.

message HorizontalPodAutoscalerStatus
1 observedGeneration int64 * ; The generation of the object that this status is based on.
2 lastScaleTime Time * ; When the number of replicas was last changed.
3 currentReplicas int32 ; The current number of replicas.
4 desiredReplicas int32 ! required ; The desired number of replicas.
5 currentMetrics []autoscaling2.MetricStatus ! ; The current values of the metrics.
6 conditions []autoscaling2.HorizontalPodAutoscalerCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.

message MetricIdentifier
1 name string ! required ; The name.
2 selector meta.LabelSelector * ; A label selector that narrows the metric.

message MetricSpec ; One metric to scale on.
1 type string ! required ; The metric source: Resource, Pods, Object, External or ContainerResource.
2 object autoscaling2.ObjectMetricSource * ; A metric that describes one object.
3 pods autoscaling2.PodsMetricSource * ; A metric that describes each pod.
4 resource autoscaling2.ResourceMetricSource * ; CPU or memory of the pods.
5 external autoscaling2.ExternalMetricSource * ; A metric from outside the cluster.
7 containerResource autoscaling2.ContainerResourceMetricSource * ; CPU or memory of one container in each pod.

message MetricStatus
1 type string ! required ; The metric source.
2 object autoscaling2.ObjectMetricStatus *
3 pods autoscaling2.PodsMetricStatus *
4 resource autoscaling2.ResourceMetricStatus *
5 external autoscaling2.ExternalMetricStatus *
7 containerResource autoscaling2.ContainerResourceMetricStatus *

message MetricTarget ; The target value of a metric.
1 type string ! required ; Utilization, Value or AverageValue.
2 value Quantity * ; The total value.
3 averageValue Quantity * ; The average value per pod.
4 averageUtilization int32 * ; The average per pod, as a percentage of the requested value.

message MetricValueStatus
1 value Quantity * ; The total value.
2 averageValue Quantity * ; The average value per pod.
3 averageUtilization int32 * ; The average per pod, as a percentage of the requested value.

message ObjectMetricSource
1 describedObject autoscaling2.CrossVersionObjectReference ! required ; The object that the metric describes.
2 target autoscaling2.MetricTarget ! required ; The target value.
3 metric autoscaling2.MetricIdentifier ! required ; The metric.

message ObjectMetricStatus
1 metric autoscaling2.MetricIdentifier ! required ; The metric.
2 current autoscaling2.MetricValueStatus ! required ; The current value.
3 describedObject autoscaling2.CrossVersionObjectReference ! required ; The object that the metric describes.

message PodsMetricSource
1 metric autoscaling2.MetricIdentifier ! required ; The metric.
2 target autoscaling2.MetricTarget ! required ; The target value.

message PodsMetricStatus
1 metric autoscaling2.MetricIdentifier ! required ; The metric.
2 current autoscaling2.MetricValueStatus ! required ; The current value.

message ResourceMetricSource
1 name string ! required ; The resource: cpu or memory.
2 target autoscaling2.MetricTarget ! required ; The target value.

message ResourceMetricStatus
1 name string ! required ; The resource: cpu or memory.
2 current autoscaling2.MetricValueStatus ! required ; The current value.
`,
);

export const apis: readonly Api[] = [
  {
    group: "autoscaling",
    version: "v2",
    package: "autoscaling2",
    at: 4,
    messages: autoscaling2,
    resources: resourcesOf("autoscaling", "v2", {
      HorizontalPodAutoscaler: { short: ["hpa"], categories: ["all"], status: true },
    }),
  },
  {
    group: "autoscaling",
    version: "v1",
    package: "autoscaling",
    at: 5,
    messages: autoscaling,
    resources: resourcesOf("autoscaling", "v1", {
      HorizontalPodAutoscaler: { short: ["hpa"], categories: ["all"], status: true },
    }),
  },
];
