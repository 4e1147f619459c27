/** Core group: namespaces, nodes, services, configuration, events and their nested types. Notation: define.ts. */
import type { Subresource } from "../object.ts";
import { type Api, GET_PUT_PATCH, resourcesOf, scale, STORED } from "./api.ts";
import { coreContainer } from "./core-container.ts";
import { corePod } from "./core-pod.ts";
import { coreVolume } from "./core-volume.ts";
import { define } from "./define.ts";

const core = define(
  "core",
  `
message ClientIPConfig
1 timeoutSeconds int32 * ; The timeout, in seconds.

message ComponentCondition
1 type string ! required ; The type.
2 status string ! required ; The status.
3 message string ; The message that the component reported.
4 error string ; The error from the health check.

message ComponentStatus ; The health of a control-plane component.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 conditions []core.ComponentCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.

message ConfigMap ; Configuration as keys and values, not secret.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 data map[string] ; Keys and values.
3 binaryData map[bytes] ; Keys and values that are not text.
4 immutable bool * ; Whether it can no longer be changed.

message ConfigMapNodeConfigSource
1 namespace string ! required ; The namespace.
2 name string ! required ; The name.
3 uid string ; A unique ID, assigned by the server.
4 resourceVersion string ; The version of the stored object: the etcd revision that last modified its key.
5 kubeletConfigKey string ! required

message DaemonEndpoint
1 Port int32 ! required

message EndpointAddress atomic ; One address behind a service.
1 ip string ! required
2 targetRef core.ObjectReference *
3 hostname string ; The hostname.
4 nodeName string * ; The node that it runs on.

message EndpointPort atomic ; One port behind a service.
1 name string ; The name.
2 port int32 ! required ; The port.
3 protocol string ; TCP, UDP or SCTP.
4 appProtocol string *

message EndpointSubset ; Addresses that have the same ports.
1 addresses []core.EndpointAddress ; Addresses.
2 notReadyAddresses []core.EndpointAddress
3 ports []core.EndpointPort ; Ports, by number and name.

message Endpoints ; The addresses behind a service.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 subsets []core.EndpointSubset ; Addresses with their ports.

message Event ; Something that happened to an object.
1 metadata meta.ObjectMeta ! required ; Standard object metadata.
2 involvedObject core.ObjectReference ! required ; The object that it happened to.
3 reason string ; A machine-readable reason.
4 message string ; A human-readable message.
5 source core.EventSource ! ; The component that reported the event.
6 firstTimestamp Time ! ; When the event was first recorded.
7 lastTimestamp Time ! ; When the event was last recorded.
8 count int32 ; The number of occurrences.
9 type string ; The type.
10 eventTime MicroTime !
11 series core.EventSeries *
12 action string
13 related core.ObjectReference *
14 reportingComponent string !
15 reportingInstance string !

message EventSeries
1 count int32 ; The number of occurrences.
2 lastObservedTime MicroTime !

message EventSource
1 component string
2 host string

message LimitRange ; Bounds and defaults for resources in a namespace.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec core.LimitRangeSpec ! ; The desired state.

message LimitRangeItem
1 type string ! required ; The type.
2 max map[Quantity]
3 min map[Quantity]
4 default map[Quantity]
5 defaultRequest map[Quantity]
6 maxLimitRequestRatio map[Quantity]

message LimitRangeSpec
1 limits []core.LimitRangeItem ! required ; The limit for each resource.

message LinuxContainerUser
1 uid int64 ! required ; A unique ID, assigned by the server.
2 gid int64 ! required
3 supplementalGroups []int64

message LoadBalancerIngress
1 ip string
2 hostname string ; The hostname.
3 ipMode string *
4 ports []core.PortStatus ; Ports, by number and name.

message LoadBalancerStatus
1 ingress []core.LoadBalancerIngress

message Namespace ; A scope for names; most objects belong to one.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec core.NamespaceSpec ! ; The desired state.
3 status core.NamespaceStatus ! ; The observed state, populated by the system.

message NamespaceCondition
1 type string ! required ; The type.
2 status string ! required ; The status.
4 lastTransitionTime Time ! ; The time of the last status change.
5 reason string ; A machine-readable reason.
6 message string ; A human-readable message.

message NamespaceSpec ; The desired state of a namespace.
1 finalizers []string ; Finalizers that must be removed before the object is deleted.

message NamespaceStatus ; The observed state of a namespace.
1 phase string ; The lifecycle phase.
2 conditions []core.NamespaceCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.

message Node ; A machine that runs pods.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec core.NodeSpec ! ; The desired state.
3 status core.NodeStatus ! ; The observed state, populated by the system.

message NodeAddress
1 type string ! required ; The type.
2 address string ! required

message NodeAllocatableMappedResources
1 name string ! required ; The name.
2 quantity Quantity * ! required

message NodeAllocatableOverheadResources
1 name string ! required ; The name.
2 perPod Quantity *
3 perContainer Quantity *

message NodeAllocatableResourceClaimStatus
1 resourceClaimName string ! required
2 containers []string list=set ; The containers.
4 mapping []core.NodeAllocatableMappedResources map=name patch=merge:name
5 overhead []core.NodeAllocatableOverheadResources map=name patch=merge:name

message NodeCondition
1 type string ! required ; The type.
2 status string ! required ; The status.
3 lastHeartbeatTime Time !
4 lastTransitionTime Time ! ; The time of the last status change.
5 reason string ; A machine-readable reason.
6 message string ; A human-readable message.

message NodeConfigSource
2 configMap core.ConfigMapNodeConfigSource * ; The config map used.

message NodeConfigStatus
1 assigned core.NodeConfigSource *
2 active core.NodeConfigSource * ; How many are running.
3 lastKnownGood core.NodeConfigSource *
4 error string

message NodeDaemonEndpoints
1 kubeletEndpoint core.DaemonEndpoint !

message NodeFeatures
1 supplementalGroupsPolicy bool *

message NodePodPreemptionPolicy
1 disableResizePreemption []string list=set

message NodeRuntimeHandler
1 name string ! ; The name.
2 features core.NodeRuntimeHandlerFeatures *

message NodeRuntimeHandlerFeatures
1 recursiveReadOnlyMounts bool *
2 userNamespaces bool *

message NodeSpec ; The specification of a node.
1 podCIDR string
2 externalID string
3 providerID string
4 unschedulable bool ; Whether scheduling of new pods is disabled.
5 taints []core.Taint ; The node's taints.
6 configSource core.NodeConfigSource *
7 podCIDRs []string list=set patch=merge
8 podPreemptionPolicy core.NodePodPreemptionPolicy *

message NodeStatus ; The observed state of a node.
1 capacity map[Quantity] ; The total capacity.
2 allocatable map[Quantity] ; The resources available to pods.
3 phase string ; The lifecycle phase.
4 conditions []core.NodeCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.
5 addresses []core.NodeAddress map=type patch=merge:type ; Addresses.
6 daemonEndpoints core.NodeDaemonEndpoints !
7 nodeInfo core.NodeSystemInfo ! ; System information that the node reports.
8 images []core.ContainerImage ; The images on the node.
9 volumesInUse []string
10 volumesAttached []core.AttachedVolume
11 config core.NodeConfigStatus *
12 runtimeHandlers []core.NodeRuntimeHandler
13 features core.NodeFeatures *
14 declaredFeatures []string

message NodeSwapStatus
1 capacity int64 * ; The total capacity.

message NodeSystemInfo ; System information that a node reports.
1 machineID string ! required
2 systemUUID string ! required
3 bootID string ! required
4 kernelVersion string ! required
5 osImage string ! required
6 containerRuntimeVersion string ! required
7 kubeletVersion string ! required
8 kubeProxyVersion string ! required
9 operatingSystem string ! required
10 architecture string ! required
11 swap core.NodeSwapStatus *
12 runningInUserNamespace bool *

message ObjectReference atomic ; Names another object.
1 kind string ; The kind.
2 namespace string ; The namespace.
3 name string ; The name.
4 uid string ; A unique ID, assigned by the server.
5 apiVersion string ; Group and version of the kind.
6 resourceVersion string ; The version of the stored object: the etcd revision that last modified its key.
7 fieldPath string

message PortStatus
1 port int32 ! required ; The port.
2 protocol string ! required ; TCP, UDP or SCTP.
3 error string *

message ReplicationController ; Keeps a number of pods running; superseded by ReplicaSet.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec core.ReplicationControllerSpec ! ; The desired state.
3 status core.ReplicationControllerStatus ! ; The observed state, populated by the system.

message ReplicationControllerCondition
1 type string ! required ; The type.
2 status string ! required ; The status.
3 lastTransitionTime Time ! ; The time of the last status change.
4 reason string ; A machine-readable reason.
5 message string ; A human-readable message.

message ReplicationControllerSpec
1 replicas int32 * default=1 ; The number of replicas.
2 selector map[string] atomic ; Labels of the pods that belong to it.
3 template core.PodTemplateSpec * ; The template that pods are created from.
4 minReadySeconds int32 default=0 ; How long a new pod must be ready to count as available.

message ReplicationControllerStatus
1 replicas int32 ! required ; The number of replicas.
2 fullyLabeledReplicas int32 ; Pods that have all labels of the template.
3 observedGeneration int64 ; The generation of the object that this status is based on.
4 readyReplicas int32 ; Pods that are ready.
5 availableReplicas int32 ; Pods that have been ready for long enough.
6 conditions []core.ReplicationControllerCondition map=type patch=merge:type ; The current conditions, each True, False or Unknown.

message ResourceQuota ; How much a namespace may use.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec core.ResourceQuotaSpec ! ; The desired state.
3 status core.ResourceQuotaStatus ! ; The observed state, populated by the system.

message ResourceQuotaSpec
1 hard map[Quantity]
2 scopes []string
3 scopeSelector core.ScopeSelector *

message ResourceQuotaStatus
1 hard map[Quantity]
2 used map[Quantity]

message ScopeSelector atomic
1 matchExpressions []core.ScopedResourceSelectorRequirement ; Conditions on labels.

message ScopedResourceSelectorRequirement
1 scopeName string ! required
2 operator string ! required ; How key and values are compared.
3 values []string ; The values compared with.

message Secret ; Sensitive data as keys and values.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 data map[bytes] ; Keys and values.
3 type string ; The type.
4 stringData map[string] ; Values as plain text; write-only, merged into data.
5 immutable bool * ; Whether it can no longer be changed.

message Service ; A stable name and address for the pods that a selector matches.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec core.ServiceSpec ! ; The desired state.
3 status core.ServiceStatus ! ; The observed state, populated by the system.

message ServiceAccount ; An identity for processes that run in pods.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 secrets []core.ObjectReference map=name patch=merge:name
3 imagePullSecrets []core.LocalObjectReference ; Secrets used to pull images.
4 automountServiceAccountToken bool *

message ServicePort ; One port of a service.
1 name string ; The name.
2 protocol string default="TCP" ; TCP, UDP or SCTP.
3 port int32 ! required ; The port.
4 targetPort IntOrString ! ; The port of the pods, by number or name.
5 nodePort int32 ; The port on every node.
6 appProtocol string *

message ServiceSpec ; The desired state of a service.
1 ports []core.ServicePort map=port,protocol patch=merge:port ; Ports, by number and name.
2 selector map[string] atomic ; The selector for the objects that this applies to.
3 clusterIP string ; The address of the service.
4 type string ; The type.
5 externalIPs []string
7 sessionAffinity string ; Whether a client is always routed to the same pod.
8 loadBalancerIP string
9 loadBalancerSourceRanges []string
10 externalName string ; The DNS name that this service is an alias for.
11 externalTrafficPolicy string
12 healthCheckNodePort int32
13 publishNotReadyAddresses bool
14 sessionAffinityConfig core.SessionAffinityConfig *
17 ipFamilyPolicy string *
18 clusterIPs []string ; All addresses of the service.
19 ipFamilies []string
20 allocateLoadBalancerNodePorts bool *
21 loadBalancerClass string *
22 internalTrafficPolicy string *
23 trafficDistribution string *

message ServiceStatus ; The observed state of a service.
1 loadBalancer core.LoadBalancerStatus !
2 conditions []meta.Condition map=type patch=merge:type ; The current conditions, each True, False or Unknown.

message SessionAffinityConfig
1 clientIP core.ClientIPConfig *

message Taint ; Repels pods that do not tolerate it.
1 key string ! required ; The key.
2 value string ; The value.
3 effect string ! required ; NoSchedule, PreferNoSchedule or NoExecute.
4 timeAdded Time *

message TopologySelectorLabelRequirement
1 key string ! required ; The key.
2 values []string ! required ; The values compared with.

message TopologySelectorTerm atomic
1 matchLabelExpressions []core.TopologySelectorLabelRequirement
`,
);

const POD_SUBRESOURCES: readonly Subresource[] = [
  { name: "attach", kind: "PodAttachOptions", verbs: ["create", "get"] },
  { name: "binding", kind: "Binding", verbs: ["create"] },
  { name: "ephemeralcontainers", kind: "Pod", verbs: GET_PUT_PATCH },
  { name: "eviction", group: "policy", version: "v1", kind: "Eviction", verbs: ["create"] },
  { name: "exec", kind: "PodExecOptions", verbs: ["create", "get"] },
  { name: "log", kind: "Pod", verbs: ["get"] },
  { name: "portforward", kind: "PodPortForwardOptions", verbs: ["create", "get"] },
];

export const apis: readonly Api[] = [
  {
    group: "",
    version: "v1",
    package: "core",
    at: 1,
    messages: [...core, ...corePod, ...coreContainer, ...coreVolume],
    resources: resourcesOf("", "v1", {
      Binding: { prefix: "", verbs: ["create"] },
      ComponentStatus: { short: ["cs"], cluster: true, prefix: "", verbs: ["get", "list"] },
      ConfigMap: { short: ["cm"] },
      Endpoints: { plural: "endpoints", short: ["ep"], prefix: "services/endpoints" },
      Event: { short: ["ev"] },
      LimitRange: { short: ["limits"] },
      Namespace: {
        short: ["ns"],
        cluster: true,
        status: true,
        verbs: STORED.filter((verb) => verb !== "deletecollection"),
        more: [{ name: "finalize", kind: "Namespace", verbs: ["update"] }],
      },
      Node: {
        short: ["no"],
        cluster: true,
        prefix: "minions",
        status: true,
        more: [{ name: "proxy", kind: "NodeProxyOptions", verbs: ["get"] }],
      },
      PersistentVolumeClaim: { short: ["pvc"], status: true },
      PersistentVolume: { short: ["pv"], cluster: true, status: true },
      Pod: { short: ["po"], categories: ["all"], status: true, more: POD_SUBRESOURCES },
      ReplicationController: { short: ["rc"], categories: ["all"], prefix: "controllers", status: true, more: [scale] },
      ResourceQuota: { short: ["quota"], status: true },
      Secret: {},
      ServiceAccount: {
        short: ["sa"],
        more: [
          { name: "token", group: "authentication.k8s.io", version: "v1", kind: "TokenRequest", verbs: ["create"] },
        ],
      },
      Service: { short: ["svc"], categories: ["all"], prefix: "services/specs", status: true },
    }),
  },
];
