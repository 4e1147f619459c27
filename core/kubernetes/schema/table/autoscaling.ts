/** The /scale of whatever can be scaled, and autoscalers in both of their versions. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const autoscaling = define(
  "autoscaling",
  `
message CrossVersionObjectReference atomic ; An object, by kind and name.
1 kind string ! required ; The kind.
2 name string ! required ; The name.
3 apiVersion string ; Group and version of the kind.

message HorizontalPodAutoscaler ; Changes how many replicas there are, by what they have to do.
1 metadata meta.ObjectMeta ! ; Name, labels, versions and owners of the object.
2 spec autoscaling.HorizontalPodAutoscalerSpec ! ; What is wanted.
3 status autoscaling.HorizontalPodAutoscalerStatus ! ; What was observed; written by the system.

message HorizontalPodAutoscalerSpec
1 scaleTargetRef autoscaling.CrossVersionObjectReference ! required ; What is scaled.
2 minReplicas int32 * ; The least number of replicas.
3 maxReplicas int32 ! required ; The greatest number of replicas.
4 targetCPUUtilizationPercentage int32 * ; How busy the pods should be, of the CPU that they ask for.

message HorizontalPodAutoscalerStatus
1 observedGeneration int64 * ; The generation that this was observed at.
2 lastScaleTime Time * ; When it last changed the number.
3 currentReplicas int32 ! required ; How many there are.
4 desiredReplicas int32 ! required ; How many there should be.
5 currentCPUUtilizationPercentage int32 * ; How busy the pods are, of the CPU that they ask for.

message Scale ; How many replicas there are and should be.
1 metadata meta.ObjectMeta ! ; Name, labels, versions and owners of the object.
2 spec autoscaling.ScaleSpec ! ; What is wanted.
3 status autoscaling.ScaleStatus ! ; What was observed; written by the system.

message ScaleSpec ; How many replicas there should be.
1 replicas int32 default=0 ; How many are wanted, or are there.

message ScaleStatus ; How many replicas there are.
1 replicas int32 ! required ; How many are wanted, or are there.
2 selector string ; Which objects it is about.
`,
);

/** Version 2, the one that is stored: any metrics, and how fast. */
const autoscaling2 = define(
  "autoscaling2",
  `
message ContainerResourceMetricSource
1 name string ! required ; The resource: cpu or memory.
2 target autoscaling2.MetricTarget ! required ; What it should be.
3 container string ! required ; Of which container.

message ContainerResourceMetricStatus
1 name string ! required ; The resource: cpu or memory.
2 current autoscaling2.MetricValueStatus ! required ; What it is.
3 container string ! required ; Of which container.

message CrossVersionObjectReference ; An object, by kind and name.
1 kind string ! required ; The kind.
2 name string ! required ; The name.
3 apiVersion string ; Group and version of the kind.

message ExternalMetricSource
1 metric autoscaling2.MetricIdentifier ! required ; Which metric.
2 target autoscaling2.MetricTarget ! required ; What it should be.

message ExternalMetricStatus
1 metric autoscaling2.MetricIdentifier ! required ; Which metric.
2 current autoscaling2.MetricValueStatus ! required ; What it is.

message HPAScalingPolicy ; How much may change in how long.
1 type string ! required ; Pods or Percent.
2 value int32 ! required ; How many.
3 periodSeconds int32 ! required ; In how many seconds.

message HPAScalingRules ; How fast the number may change in one direction.
1 selectPolicy string * ; Which of the policies counts: Max, Min or Disabled.
2 policies []autoscaling2.HPAScalingPolicy ; How much may change in how long.
3 stabilizationWindowSeconds int32 * ; How long it looks back before it changes anything.

message HorizontalPodAutoscaler ; Changes how many replicas there are, by what they have to do.
1 metadata meta.ObjectMeta ! ; Name, labels, versions and owners of the object.
2 spec autoscaling2.HorizontalPodAutoscalerSpec ! ; What is wanted.
3 status autoscaling2.HorizontalPodAutoscalerStatus ! ; What was observed; written by the system.

message HorizontalPodAutoscalerBehavior
1 scaleUp autoscaling2.HPAScalingRules * ; How fast there may be more.
2 scaleDown autoscaling2.HPAScalingRules * ; How fast there may be fewer.

message HorizontalPodAutoscalerCondition
1 type string ! required ; Which kind it is.
2 status string ! required ; What was observed; written by the system.
3 lastTransitionTime Time ! ; When it last changed.
4 reason string ; Why, in one word for programs.
5 message string ; Why, in words for people.

message HorizontalPodAutoscalerSpec
1 scaleTargetRef autoscaling2.CrossVersionObjectReference ! required ; What is scaled.
2 minReplicas int32 * ; The least number of replicas.
3 maxReplicas int32 ! required ; The greatest number of replicas.
4 metrics []autoscaling2.MetricSpec ; What the number goes by; the greatest answer counts.
5 behavior autoscaling2.HorizontalPodAutoscalerBehavior * ; How fast the number may change.

message HorizontalPodAutoscalerStatus
1 observedGeneration int64 * ; The generation that this was observed at.
2 lastScaleTime Time * ; When it last changed the number.
3 currentReplicas int32 ; How many there are.
4 desiredReplicas int32 ! required ; How many there should be.
5 currentMetrics []autoscaling2.MetricStatus ! ; What the metrics are.
6 conditions []autoscaling2.HorizontalPodAutoscalerCondition map=type patch=merge:type ; Aspects of the state, each true, false or unknown.

message MetricIdentifier
1 name string ! required ; The name.
2 selector meta.LabelSelector * ; Which series of it.

message MetricSpec ; One thing that the number goes by.
1 type string ! required ; Which of the following it is: Resource, Pods, Object, External or ContainerResource.
2 object autoscaling2.ObjectMetricSource * ; Something about one object.
3 pods autoscaling2.PodsMetricSource * ; Something about each pod.
4 resource autoscaling2.ResourceMetricSource * ; CPU or memory of the pods.
5 external autoscaling2.ExternalMetricSource * ; Something outside of the cluster.
7 containerResource autoscaling2.ContainerResourceMetricSource * ; CPU or memory of one container in each pod.

message MetricStatus
1 type string ! required ; Which of the following it is.
2 object autoscaling2.ObjectMetricStatus *
3 pods autoscaling2.PodsMetricStatus *
4 resource autoscaling2.ResourceMetricStatus *
5 external autoscaling2.ExternalMetricStatus *
7 containerResource autoscaling2.ContainerResourceMetricStatus *

message MetricTarget ; What a metric should be.
1 type string ! required ; Utilization, Value or AverageValue.
2 value Quantity * ; In all.
3 averageValue Quantity * ; For each pod.
4 averageUtilization int32 * ; For each pod, as a percentage of what it asks for.

message MetricValueStatus
1 value Quantity * ; In all.
2 averageValue Quantity * ; For each pod.
3 averageUtilization int32 * ; For each pod, as a percentage of what it asks for.

message ObjectMetricSource
1 describedObject autoscaling2.CrossVersionObjectReference ! required ; About which object.
2 target autoscaling2.MetricTarget ! required ; What it should be.
3 metric autoscaling2.MetricIdentifier ! required ; Which metric.

message ObjectMetricStatus
1 metric autoscaling2.MetricIdentifier ! required ; Which metric.
2 current autoscaling2.MetricValueStatus ! required ; What it is.
3 describedObject autoscaling2.CrossVersionObjectReference ! required ; About which object.

message PodsMetricSource
1 metric autoscaling2.MetricIdentifier ! required ; Which metric.
2 target autoscaling2.MetricTarget ! required ; What it should be.

message PodsMetricStatus
1 metric autoscaling2.MetricIdentifier ! required ; Which metric.
2 current autoscaling2.MetricValueStatus ! required ; What it is.

message ResourceMetricSource
1 name string ! required ; The resource: cpu or memory.
2 target autoscaling2.MetricTarget ! required ; What it should be.

message ResourceMetricStatus
1 name string ! required ; The resource: cpu or memory.
2 current autoscaling2.MetricValueStatus ! required ; What it is.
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
