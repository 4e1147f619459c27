/** Core group: pods, their scheduling constraints and their status. Notation: define.ts. */
import { define } from "./define.ts";

export const corePod = define(
  "core",
  `
message Affinity ; Affinity and anti-affinity rules for scheduling.
1 nodeAffinity core.NodeAffinity *
2 podAffinity core.PodAffinity *
3 podAntiAffinity core.PodAntiAffinity *

message Binding ; Binds a pod to a node.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 target core.ObjectReference ! required

message EvictionResponder atomic
1 name string ! required ; The name.
2 priority int32 * ! required ; The priority; a higher value takes precedence.

message HostAlias
1 ip string ! required
2 hostnames []string

message HostIP
1 ip string ! required

message NodeAffinity ; Rules for the nodes that a pod is scheduled on.
1 requiredDuringSchedulingIgnoredDuringExecution core.NodeSelector *
2 preferredDuringSchedulingIgnoredDuringExecution []core.PreferredSchedulingTerm

message NodeSelector atomic
1 nodeSelectorTerms []core.NodeSelectorTerm ! required

message NodeSelectorRequirement
1 key string ! required ; The key.
2 operator string ! required ; How key and values are compared.
3 values []string ; The values compared with.

message NodeSelectorTerm atomic
1 matchExpressions []core.NodeSelectorRequirement ; Conditions on labels.
2 matchFields []core.NodeSelectorRequirement

message Pod ; One or more containers that run together on one node.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec core.PodSpec ! ; The desired state.
3 status core.PodStatus ! ; The observed state, populated by the system.

message PodAffinity ; Rules for scheduling a pod near other pods.
1 requiredDuringSchedulingIgnoredDuringExecution []core.PodAffinityTerm
2 preferredDuringSchedulingIgnoredDuringExecution []core.WeightedPodAffinityTerm

message PodAffinityTerm
1 labelSelector meta.LabelSelector *
2 namespaces []string
3 topologyKey string ! required
4 namespaceSelector meta.LabelSelector *
5 matchLabelKeys []string
6 mismatchLabelKeys []string

message PodAntiAffinity ; Rules for scheduling a pod away from other pods.
1 requiredDuringSchedulingIgnoredDuringExecution []core.PodAffinityTerm
2 preferredDuringSchedulingIgnoredDuringExecution []core.WeightedPodAffinityTerm

message PodCondition
1 type string ! required ; The type.
2 status string ! required ; The status.
3 lastProbeTime Time ! ; When the condition was last probed.
4 lastTransitionTime Time ! ; The time of the last status change.
5 reason string ; A machine-readable reason.
6 message string ; A human-readable message.
7 observedGeneration int64 ; The generation of the object that this status is based on.

message PodDNSConfig
1 nameservers []string
2 searches []string
3 options []core.PodDNSConfigOption

message PodDNSConfigOption
1 name string ; The name.
2 value string * ; The value.

message PodExtendedResourceClaimStatus
1 requestMappings []core.ContainerExtendedResourceRequest ! required
2 resourceClaimName string ! required

message PodIP
1 ip string ! required

message PodOS
1 name string ! required ; The name.

message PodReadinessGate
1 conditionType string ! required

message PodResourceClaim
1 name string ! required ; The name.
3 resourceClaimName string *
4 resourceClaimTemplateName string *

message PodResourceClaimStatus
1 name string ! required ; The name.
2 resourceClaimName string *

message PodSchedulingGate
1 name string ! required ; The name.

message PodSchedulingGroup
1 podGroupName string *

message PodSecurityContext ; The security settings that a pod's containers share.
1 seLinuxOptions core.SELinuxOptions *
2 runAsUser int64 *
3 runAsNonRoot bool *
4 supplementalGroups []int64
5 fsGroup int64 *
6 runAsGroup int64 *
7 sysctls []core.Sysctl
8 windowsOptions core.WindowsSecurityContextOptions *
9 fsGroupChangePolicy string *
10 seccompProfile core.SeccompProfile *
11 appArmorProfile core.AppArmorProfile *
12 supplementalGroupsPolicy string *
13 seLinuxChangePolicy string *

message PodSpec ; The desired state of a pod.
1 volumes []core.Volume map=name patch=merge,retainKeys:name ; Directories that containers can mount.
2 containers []core.Container ! required map=name patch=merge:name ; The containers.
3 restartPolicy string ; When containers are restarted after they exit: Always, OnFailure or Never.
4 terminationGracePeriodSeconds int64 * ; Seconds allowed for graceful termination before being killed.
5 activeDeadlineSeconds int64 * ; Seconds after which it is terminated.
6 dnsPolicy string ; The DNS policy.
7 nodeSelector map[string] atomic ; Labels that the node must have.
8 serviceAccountName string ; The service account that the pod runs as.
9 serviceAccount string ; A deprecated alias of serviceAccountName.
10 nodeName string ; The node that it runs on.
11 hostNetwork bool ; Uses the network of the node.
12 hostPID bool ; Uses the PID namespace of the node.
13 hostIPC bool ; Uses the IPC namespace of the node.
14 securityContext core.PodSecurityContext * ; Privilege and access control settings.
15 imagePullSecrets []core.LocalObjectReference map=name patch=merge:name ; Secrets used to pull images.
16 hostname string ; The hostname.
17 subdomain string
18 affinity core.Affinity * ; The pod's scheduling constraints.
19 schedulerName string ; The scheduler that schedules the pod.
20 initContainers []core.Container map=name patch=merge:name ; Containers that run in order before the others start.
21 automountServiceAccountToken bool *
22 tolerations []core.Toleration ; The taints that the pod tolerates.
23 hostAliases []core.HostAlias map=ip patch=merge:ip
24 priorityClassName string ; The pod's priority class.
25 priority int32 * ; The priority; a higher value takes precedence.
26 dnsConfig core.PodDNSConfig *
27 shareProcessNamespace bool *
28 readinessGates []core.PodReadinessGate
29 runtimeClassName string *
30 enableServiceLinks bool *
31 preemptionPolicy string *
32 overhead map[Quantity]
33 topologySpreadConstraints []core.TopologySpreadConstraint map=topologyKey,whenUnsatisfiable patch=merge:topologyKey
34 ephemeralContainers []core.EphemeralContainer map=name patch=merge:name ; Containers added for debugging.
35 setHostnameAsFQDN bool *
36 os core.PodOS *
37 hostUsers bool *
38 schedulingGates []core.PodSchedulingGate map=name patch=merge:name
39 resourceClaims []core.PodResourceClaim map=name patch=merge,retainKeys:name
40 resources core.ResourceRequirements * ; Resource requests and limits.
41 hostnameOverride string *
43 schedulingGroup core.PodSchedulingGroup *
44 evictionResponders []core.EvictionResponder map=name patch=merge:name

message PodStatus ; The observed state of a pod; it may be out of date.
1 phase string ; The lifecycle phase.
2 conditions []core.PodCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.
3 message string ; A human-readable message.
4 reason string ; A machine-readable reason.
5 hostIP string ; The address of the node.
6 podIP string ; The address of the pod.
7 startTime Time * ; The start time.
8 containerStatuses []core.ContainerStatus ; State of each container.
9 qosClass string ; Guaranteed, Burstable or BestEffort.
10 initContainerStatuses []core.ContainerStatus
11 nominatedNodeName string
12 podIPs []core.PodIP map=ip patch=merge:ip ; All addresses of the pod.
13 ephemeralContainerStatuses []core.ContainerStatus
14 resize string
15 resourceClaimStatuses []core.PodResourceClaimStatus map=name patch=merge,retainKeys:name
16 hostIPs []core.HostIP patch=merge:ip
17 observedGeneration int64 ; The generation of the object that this status is based on.
18 extendedResourceClaimStatus core.PodExtendedResourceClaimStatus *
19 allocatedResources map[Quantity]
20 resources core.ResourceRequirements * ; Resource requests and limits.
21 nodeAllocatableResourceClaimStatuses []core.NodeAllocatableResourceClaimStatus map=resourceClaimName patch=merge:resourceClaimName
22 volumeHealth []core.PodVolumeHealth map=name

message PodTemplate ; A template for creating pods.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 template core.PodTemplateSpec ! ; The template that pods are created from.

message PodTemplateSpec ; The metadata and spec of pods created from a template.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec core.PodSpec ! ; The desired state.

message PreferredSchedulingTerm
1 weight int32 ! required
2 preference core.NodeSelectorTerm ! required

message Toleration ; Allows a pod to tolerate matching taints.
1 key string ; The key.
2 operator string ; How key and values are compared.
3 value string ; The value.
4 effect string ; NoSchedule, PreferNoSchedule or NoExecute.
5 tolerationSeconds int64 *

message TopologySpreadConstraint
1 maxSkew int32 ! required
2 topologyKey string ! required
3 whenUnsatisfiable string ! required
4 labelSelector meta.LabelSelector *
5 minDomains int32 *
6 nodeAffinityPolicy string *
7 nodeTaintsPolicy string *
8 matchLabelKeys []string

message WeightedPodAffinityTerm
1 weight int32 ! required
2 podAffinityTerm core.PodAffinityTerm ! required
`,
);
