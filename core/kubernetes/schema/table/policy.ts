/** Disruption budgets and evictions. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const policy = define(
  "policy",
  `
message Eviction ; Evicts a pod if its disruption budget allows it.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 deleteOptions meta.DeleteOptions *

message PodDisruptionBudget ; Limits how many pods may be unavailable through voluntary disruptions.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec policy.PodDisruptionBudgetSpec ! ; The desired state.
3 status policy.PodDisruptionBudgetStatus ! ; The observed state, populated by the system.

message PodDisruptionBudgetSpec
1 minAvailable IntOrString *
2 selector meta.LabelSelector * patch=replace ; The selector for the objects that this applies to.
3 maxUnavailable IntOrString * ; The maximum number or percentage of unavailable pods.
4 unhealthyPodEvictionPolicy string *

message PodDisruptionBudgetStatus
1 observedGeneration int64 ; The generation of the object that this status is based on.
2 disruptedPods map[Time]
3 disruptionsAllowed int32 !
4 currentHealthy int32 !
5 desiredHealthy int32 !
6 expectedPods int32 !
7 conditions []meta.Condition map=type patch=merge:type ; The current conditions, each True, False or Unknown.
`,
);

export const apis: readonly Api[] = [
  {
    group: "policy",
    version: "v1",
    package: "policy",
    at: 8,
    messages: policy,
    resources: resourcesOf("policy", "v1", { PodDisruptionBudget: { short: ["pdb"], status: true } }),
  },
];
