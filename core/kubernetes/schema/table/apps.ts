/** Deployments, replica sets, daemon sets, stateful sets and their revisions. Notation: define.ts. */
import { type Api, resourcesOf, scale } from "./api.ts";
import { define } from "./define.ts";

const apps = define(
  "apps",
  `
message ControllerRevision ; A saved revision of a daemon set or stateful set.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 data Raw ! required ; Keys and values.
3 revision int64 !

message DaemonSet ; Runs one pod on every eligible node.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec apps.DaemonSetSpec ! required ; The desired state.
3 status apps.DaemonSetStatus ! ; The observed state, populated by the system.

message DaemonSetCondition
1 type string ! ; The type.
2 status string ! ; The status.
3 lastTransitionTime Time ! ; The time of the last status change.
4 reason string ; A machine-readable reason.
5 message string ; A human-readable message.

message DaemonSetSpec ; The desired state of a daemon set.
1 selector meta.LabelSelector * ! required ; The selector for the objects that this applies to.
2 template core.PodTemplateSpec ! required ; The template that pods are created from.
3 updateStrategy apps.DaemonSetUpdateStrategy !
4 minReadySeconds int32 ; How long a new pod must be ready to count as available.
6 revisionHistoryLimit int32 * ; The number of old revisions to retain.

message DaemonSetStatus ; The observed state of a daemon set.
1 currentNumberScheduled int32 ! required
2 numberMisscheduled int32 ! required
3 desiredNumberScheduled int32 ! required
4 numberReady int32 ! required
5 observedGeneration int64 ; The generation of the object that this status is based on.
6 updatedNumberScheduled int32
7 numberAvailable int32
8 numberUnavailable int32
9 collisionCount int32 * ; The number of hash collisions in generated names.
10 conditions []apps.DaemonSetCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.

message DaemonSetUpdateStrategy
1 type string ; The type.
2 rollingUpdate apps.RollingUpdateDaemonSet * ; The parameters of a rolling update.

message Deployment ; Keeps a number of pods running and rolls out changes to their template.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec apps.DeploymentSpec ! required ; The desired state.
3 status apps.DeploymentStatus ! ; The observed state, populated by the system.

message DeploymentCondition ; A condition of a deployment.
1 type string ! ; The type.
2 status string ! ; The status.
4 reason string ; A machine-readable reason.
5 message string ; A human-readable message.
6 lastUpdateTime Time !
7 lastTransitionTime Time ! ; The time of the last status change.

message DeploymentSpec ; The desired state of a deployment.
1 replicas int32 * ; The number of replicas.
2 selector meta.LabelSelector * ! required ; The selector for the objects that this applies to.
3 template core.PodTemplateSpec ! required ; The template that pods are created from.
4 strategy apps.DeploymentStrategy ! patch=retainKeys ; The strategy to use.
5 minReadySeconds int32 ; How long a new pod must be ready to count as available.
6 revisionHistoryLimit int32 * ; The number of old revisions to retain.
7 paused bool ; Whether the rollout is paused.
9 progressDeadlineSeconds int32 * ; Seconds without progress after which the rollout is considered failed.

message DeploymentStatus ; The observed state of a deployment.
1 observedGeneration int64 ; The generation of the object that this status is based on.
2 replicas int32 ; The number of replicas.
3 updatedReplicas int32 ; Pods created from the latest template.
4 availableReplicas int32 ; Pods that have been ready for long enough.
5 unavailableReplicas int32 ; Pods that are not available yet.
6 conditions []apps.DeploymentCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.
7 readyReplicas int32 ; Pods that are ready.
8 collisionCount int32 * ; The number of hash collisions in generated names.
9 terminatingReplicas int32 *

message DeploymentStrategy ; How old pods are replaced by new ones.
1 type string ; The type.
2 rollingUpdate apps.RollingUpdateDeployment * ; The parameters of a rolling update.

message ReplicaSet ; Keeps a number of identical pods running.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec apps.ReplicaSetSpec ! required ; The desired state.
3 status apps.ReplicaSetStatus ! ; The observed state, populated by the system.

message ReplicaSetCondition
1 type string ! ; The type.
2 status string ! ; The status.
3 lastTransitionTime Time ! ; The time of the last status change.
4 reason string ; A machine-readable reason.
5 message string ; A human-readable message.

message ReplicaSetSpec ; The desired state of a replica set.
1 replicas int32 * ; The number of replicas.
2 selector meta.LabelSelector * ! required ; The selector for the objects that this applies to.
3 template core.PodTemplateSpec ! ; The template that pods are created from.
4 minReadySeconds int32 ; How long a new pod must be ready to count as available.

message ReplicaSetStatus ; The observed state of a replica set.
1 replicas int32 ! required ; The number of replicas.
2 fullyLabeledReplicas int32
3 observedGeneration int64 ; The generation of the object that this status is based on.
4 readyReplicas int32 ; Pods that are ready.
5 availableReplicas int32 ; Pods that have been ready for long enough.
6 conditions []apps.ReplicaSetCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.
7 terminatingReplicas int32 *

message RollingUpdateDaemonSet
1 maxUnavailable IntOrString * ; The maximum number or percentage of unavailable pods.
2 maxSurge IntOrString * ; The maximum number or percentage of pods above the desired count.

message RollingUpdateDeployment ; The limits on unavailable and extra pods during a rolling update.
1 maxUnavailable IntOrString * ; The maximum number or percentage of unavailable pods.
2 maxSurge IntOrString * ; The maximum number or percentage of pods above the desired count.

message RollingUpdateStatefulSetStrategy
1 partition int32 *
2 maxUnavailable IntOrString * ; The maximum number or percentage of unavailable pods.

message StatefulSet ; Manages pods with stable identities and storage.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec apps.StatefulSetSpec ! required ; The desired state.
3 status apps.StatefulSetStatus ! ; The observed state, populated by the system.

message StatefulSetCondition
1 type string ! ; The type.
2 status string ! ; The status.
3 lastTransitionTime Time ! ; The time of the last status change.
4 reason string ; A machine-readable reason.
5 message string ; A human-readable message.

message StatefulSetOrdinals
1 start int32 !

message StatefulSetPersistentVolumeClaimRetentionPolicy
1 whenDeleted string
2 whenScaled string

message StatefulSetSpec ; The desired state of a stateful set.
1 replicas int32 * ; The number of replicas.
2 selector meta.LabelSelector * ! required ; The selector for the objects that this applies to.
3 template core.PodTemplateSpec ! required ; The template that pods are created from.
4 volumeClaimTemplates []core.PersistentVolumeClaim
5 serviceName string !
6 podManagementPolicy string
7 updateStrategy apps.StatefulSetUpdateStrategy !
8 revisionHistoryLimit int32 * ; The number of old revisions to retain.
9 minReadySeconds int32 ; How long a new pod must be ready to count as available.
10 persistentVolumeClaimRetentionPolicy apps.StatefulSetPersistentVolumeClaimRetentionPolicy *
11 ordinals apps.StatefulSetOrdinals *

message StatefulSetStatus ; The observed state of a stateful set.
1 observedGeneration int64 ; The generation of the object that this status is based on.
2 replicas int32 ! required ; The number of replicas.
3 readyReplicas int32 ; Pods that are ready.
4 currentReplicas int32
5 updatedReplicas int32 ; Pods created from the latest template.
6 currentRevision string
7 updateRevision string
9 collisionCount int32 * ; The number of hash collisions in generated names.
10 conditions []apps.StatefulSetCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.
11 availableReplicas int32 ! ; Pods that have been ready for long enough.

message StatefulSetUpdateStrategy
1 type string ; The type.
2 rollingUpdate apps.RollingUpdateStatefulSetStrategy * ; The parameters of a rolling update.
`,
);

export const apis: readonly Api[] = [
  {
    group: "apps",
    version: "v1",
    package: "apps",
    at: 3,
    messages: apps,
    resources: resourcesOf("apps", "v1", {
      ControllerRevision: {},
      DaemonSet: { short: ["ds"], categories: ["all"], status: true },
      Deployment: { short: ["deploy"], categories: ["all"], status: true, more: [scale] },
      ReplicaSet: { short: ["rs"], categories: ["all"], status: true, more: [scale] },
      StatefulSet: { short: ["sts"], categories: ["all"], status: true, more: [scale] },
    }),
  },
];
