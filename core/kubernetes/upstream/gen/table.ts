// Made by tools/kubernetes-types/generate.mjs from these Go modules. Do not edit.
//   k8s.io/api v0.17.5 v0.20.6 v0.21.1 v0.22.5 v0.23.16 v0.24.3 v0.25.9 v0.26.9 v0.27.4 v0.28.15 v0.29.15 v0.30.14
//   v0.31.14 v0.32.13 v0.33.13 v0.34.13 v0.35.12 v0.36.8 v0.37.4 v0.38.0
//   k8s.io/apimachinery v0.17.5 v0.38.0
//   k8s.io/apiextensions-api v0.38.0
//   k8s.io/kube-aggregator v0.38.0

/**
 * The kinds that can be listed: apiVersion, kind, scope, the first of the minor releases above that has it, and the one
 * that stops serving it, if that is planned.
 */
export const KINDS: string = `
admissionregistration.k8s.io/v1 MutatingAdmissionPolicy Cluster 36
admissionregistration.k8s.io/v1 MutatingAdmissionPolicyBinding Cluster 36
admissionregistration.k8s.io/v1 MutatingWebhookConfiguration Cluster 17
admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy Cluster 30
admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding Cluster 30
admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration Cluster 17
admissionregistration.k8s.io/v1alpha1 MutatingAdmissionPolicy Cluster 32
admissionregistration.k8s.io/v1alpha1 MutatingAdmissionPolicyBinding Cluster 32
admissionregistration.k8s.io/v1alpha1 ValidatingAdmissionPolicy Cluster 26 32
admissionregistration.k8s.io/v1alpha1 ValidatingAdmissionPolicyBinding Cluster 26 32
admissionregistration.k8s.io/v1beta1 MutatingAdmissionPolicy Cluster 34 40
admissionregistration.k8s.io/v1beta1 MutatingAdmissionPolicyBinding Cluster 34 40
admissionregistration.k8s.io/v1beta1 MutatingWebhookConfiguration Cluster 17 22
admissionregistration.k8s.io/v1beta1 ValidatingAdmissionPolicy Cluster 28 34
admissionregistration.k8s.io/v1beta1 ValidatingAdmissionPolicyBinding Cluster 28 34
admissionregistration.k8s.io/v1beta1 ValidatingWebhookConfiguration Cluster 17 22
apiextensions.k8s.io/v1 CustomResourceDefinition Cluster 17
apiextensions.k8s.io/v1beta1 CustomResourceDefinition Cluster 17 22
apiregistration.k8s.io/v1 APIService Cluster 17
apiregistration.k8s.io/v1beta1 APIService Cluster 17 22
internal.apiserver.k8s.io/v1alpha1 StorageVersion Cluster 20
apps/v1 ControllerRevision Namespaced 17
apps/v1 DaemonSet Namespaced 17
apps/v1 Deployment Namespaced 17
apps/v1 ReplicaSet Namespaced 17
apps/v1 StatefulSet Namespaced 17
apps/v1beta1 ControllerRevision Namespaced 17 16
apps/v1beta1 Deployment Namespaced 17 16
apps/v1beta1 StatefulSet Namespaced 17 16
apps/v1beta2 ControllerRevision Namespaced 17 16
apps/v1beta2 DaemonSet Namespaced 17 16
apps/v1beta2 Deployment Namespaced 17 16
apps/v1beta2 ReplicaSet Namespaced 17 16
apps/v1beta2 StatefulSet Namespaced 17 16
auditregistration.k8s.io/v1alpha1 AuditSink Cluster 17
autoscaling/v1 HorizontalPodAutoscaler Namespaced 17
autoscaling/v2 HorizontalPodAutoscaler Namespaced 23
autoscaling/v2beta1 HorizontalPodAutoscaler Namespaced 17 25
autoscaling/v2beta2 HorizontalPodAutoscaler Namespaced 17 26
batch/v1 CronJob Namespaced 21
batch/v1 Job Namespaced 17
batch/v1beta1 CronJob Namespaced 17 25
batch/v2alpha1 CronJob Namespaced 17
certificates.k8s.io/v1 CertificateSigningRequest Cluster 20
certificates.k8s.io/v1 ClusterTrustBundle Cluster 37
certificates.k8s.io/v1 PodCertificateRequest Namespaced 37
certificates.k8s.io/v1alpha1 ClusterTrustBundle Cluster 27 37
certificates.k8s.io/v1alpha1 PodCertificateRequest Namespaced 34 35
certificates.k8s.io/v1beta1 CertificateSigningRequest Cluster 17 22
certificates.k8s.io/v1beta1 ClusterTrustBundle Cluster 33 40
certificates.k8s.io/v1beta1 PodCertificateRequest Namespaced 35 40
coordination.k8s.io/v1 Lease Namespaced 17
coordination.k8s.io/v1alpha1 LeaseCandidate Namespaced 31 37
coordination.k8s.io/v1alpha2 LeaseCandidate Namespaced 32
coordination.k8s.io/v1beta1 Lease Namespaced 17 22
coordination.k8s.io/v1beta1 LeaseCandidate Namespaced 33 39
v1 ComponentStatus Cluster 17
v1 ConfigMap Namespaced 17
v1 Endpoints Namespaced 17
v1 Event Namespaced 17
v1 LimitRange Namespaced 17
v1 Namespace Cluster 17
v1 Node Cluster 17
v1 PersistentVolume Cluster 17
v1 PersistentVolumeClaim Namespaced 17
v1 Pod Namespaced 17
v1 PodTemplate Namespaced 17
v1 ReplicationController Namespaced 17
v1 ResourceQuota Namespaced 17
v1 Secret Namespaced 17
v1 Service Namespaced 17
v1 ServiceAccount Namespaced 17
discovery.k8s.io/v1 EndpointSlice Namespaced 21
discovery.k8s.io/v1alpha1 EndpointSlice Namespaced 17
discovery.k8s.io/v1beta1 EndpointSlice Namespaced 17 25
events.k8s.io/v1 Event Namespaced 20
events.k8s.io/v1beta1 Event Namespaced 17 25
extensions/v1beta1 DaemonSet Namespaced 17 16
extensions/v1beta1 Deployment Namespaced 17 16
extensions/v1beta1 Ingress Namespaced 17 22
extensions/v1beta1 NetworkPolicy Namespaced 17 16
extensions/v1beta1 PodSecurityPolicy Cluster 17 16
extensions/v1beta1 ReplicaSet Namespaced 17 16
flowcontrol.apiserver.k8s.io/v1 FlowSchema Cluster 29
flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration Cluster 29
flowcontrol.apiserver.k8s.io/v1alpha1 FlowSchema Cluster 17 21
flowcontrol.apiserver.k8s.io/v1alpha1 PriorityLevelConfiguration Cluster 17 21
flowcontrol.apiserver.k8s.io/v1beta1 FlowSchema Cluster 20 26
flowcontrol.apiserver.k8s.io/v1beta1 PriorityLevelConfiguration Cluster 20 26
flowcontrol.apiserver.k8s.io/v1beta2 FlowSchema Cluster 23 29
flowcontrol.apiserver.k8s.io/v1beta2 PriorityLevelConfiguration Cluster 23 29
flowcontrol.apiserver.k8s.io/v1beta3 FlowSchema Cluster 26 32
flowcontrol.apiserver.k8s.io/v1beta3 PriorityLevelConfiguration Cluster 26 32
lifecycle.k8s.io/v1alpha1 Eviction Namespaced 37
lifecycle.k8s.io/v1alpha1 EvictionRequest Namespaced 37
networking.k8s.io/v1 IPAddress Cluster 33
networking.k8s.io/v1 Ingress Namespaced 20
networking.k8s.io/v1 IngressClass Cluster 20
networking.k8s.io/v1 NetworkPolicy Namespaced 17
networking.k8s.io/v1 ServiceCIDR Cluster 33
networking.k8s.io/v1alpha1 ClusterCIDR Cluster 25 29
networking.k8s.io/v1alpha1 IPAddress Cluster 27 33
networking.k8s.io/v1alpha1 ServiceCIDR Cluster 29 33
networking.k8s.io/v1beta1 IPAddress Cluster 31 37
networking.k8s.io/v1beta1 Ingress Namespaced 17 22
networking.k8s.io/v1beta1 IngressClass Cluster 20 22
networking.k8s.io/v1beta1 ServiceCIDR Cluster 31 37
node.k8s.io/v1 RuntimeClass Cluster 20
node.k8s.io/v1alpha1 RuntimeClass Cluster 17
node.k8s.io/v1beta1 RuntimeClass Cluster 17 25
policy/v1 PodDisruptionBudget Namespaced 21
policy/v1beta1 PodDisruptionBudget Namespaced 17 25
policy/v1beta1 PodSecurityPolicy Cluster 17 25
rbac.authorization.k8s.io/v1 ClusterRole Cluster 17
rbac.authorization.k8s.io/v1 ClusterRoleBinding Cluster 17
rbac.authorization.k8s.io/v1 Role Namespaced 17
rbac.authorization.k8s.io/v1 RoleBinding Namespaced 17
rbac.authorization.k8s.io/v1alpha1 ClusterRole Cluster 17
rbac.authorization.k8s.io/v1alpha1 ClusterRoleBinding Cluster 17
rbac.authorization.k8s.io/v1alpha1 Role Namespaced 17
rbac.authorization.k8s.io/v1alpha1 RoleBinding Namespaced 17
rbac.authorization.k8s.io/v1beta1 ClusterRole Cluster 17 22
rbac.authorization.k8s.io/v1beta1 ClusterRoleBinding Cluster 17 22
rbac.authorization.k8s.io/v1beta1 Role Namespaced 17 22
rbac.authorization.k8s.io/v1beta1 RoleBinding Namespaced 17 22
resource.k8s.io/v1 DeviceClass Cluster 34
resource.k8s.io/v1 DeviceTaintRule Cluster 37
resource.k8s.io/v1 ResourceClaim Namespaced 34
resource.k8s.io/v1 ResourceClaimTemplate Namespaced 34
resource.k8s.io/v1 ResourceSlice Cluster 34
resource.k8s.io/v1alpha1 PodScheduling Namespaced 26
resource.k8s.io/v1alpha1 ResourceClaim Namespaced 26
resource.k8s.io/v1alpha1 ResourceClaimTemplate Namespaced 26
resource.k8s.io/v1alpha1 ResourceClass Cluster 26
resource.k8s.io/v1alpha2 PodSchedulingContext Namespaced 27
resource.k8s.io/v1alpha2 ResourceClaim Namespaced 27
resource.k8s.io/v1alpha2 ResourceClaimParameters Namespaced 30
resource.k8s.io/v1alpha2 ResourceClaimTemplate Namespaced 27
resource.k8s.io/v1alpha2 ResourceClass Cluster 27
resource.k8s.io/v1alpha2 ResourceClassParameters Namespaced 30
resource.k8s.io/v1alpha2 ResourceSlice Cluster 30
resource.k8s.io/v1alpha3 DeviceClass Cluster 31 34
resource.k8s.io/v1alpha3 DeviceTaintRule Cluster 33
resource.k8s.io/v1alpha3 PodSchedulingContext Namespaced 31 32
resource.k8s.io/v1alpha3 ResourceClaim Namespaced 31 34
resource.k8s.io/v1alpha3 ResourceClaimTemplate Namespaced 31 34
resource.k8s.io/v1alpha3 ResourcePoolStatusRequest Cluster 36
resource.k8s.io/v1alpha3 ResourceSlice Cluster 31 34
resource.k8s.io/v1beta1 DeviceClass Cluster 32 38
resource.k8s.io/v1beta1 ResourceClaim Namespaced 32 38
resource.k8s.io/v1beta1 ResourceClaimTemplate Namespaced 32 38
resource.k8s.io/v1beta1 ResourceSlice Cluster 32 38
resource.k8s.io/v1beta2 DeviceClass Cluster 33 39
resource.k8s.io/v1beta2 DeviceTaintRule Cluster 36 42
resource.k8s.io/v1beta2 ResourceClaim Namespaced 33 39
resource.k8s.io/v1beta2 ResourceClaimTemplate Namespaced 33 39
resource.k8s.io/v1beta2 ResourceSlice Cluster 33 39
scheduling.k8s.io/v1 PriorityClass Cluster 17
scheduling.k8s.io/v1alpha1 PriorityClass Cluster 17
scheduling.k8s.io/v1alpha1 Workload Namespaced 35
scheduling.k8s.io/v1alpha2 PodGroup Namespaced 36
scheduling.k8s.io/v1alpha2 Workload Namespaced 36
scheduling.k8s.io/v1alpha3 CompositePodGroup Namespaced 37
scheduling.k8s.io/v1alpha3 PodGroup Namespaced 37
scheduling.k8s.io/v1alpha3 Workload Namespaced 37
scheduling.k8s.io/v1beta1 CompositePodGroup Namespaced 38 44
scheduling.k8s.io/v1beta1 PodGroup Namespaced 37 43
scheduling.k8s.io/v1beta1 PriorityClass Cluster 17 22
scheduling.k8s.io/v1beta1 Workload Namespaced 37 43
settings.k8s.io/v1alpha1 PodPreset Namespaced 17
storage.k8s.io/v1 CSIDriver Cluster 20
storage.k8s.io/v1 CSINode Cluster 17
storage.k8s.io/v1 CSIStorageCapacity Namespaced 24
storage.k8s.io/v1 StorageClass Cluster 17
storage.k8s.io/v1 VolumeAttachment Cluster 17
storage.k8s.io/v1 VolumeAttributesClass Cluster 34
storage.k8s.io/v1alpha1 CSIStorageCapacity Namespaced 20 24
storage.k8s.io/v1alpha1 VolumeAttachment Cluster 17 24
storage.k8s.io/v1alpha1 VolumeAttributesClass Cluster 29 35
storage.k8s.io/v1beta1 CSIDriver Cluster 17 22
storage.k8s.io/v1beta1 CSINode Cluster 17 22
storage.k8s.io/v1beta1 CSIStorageCapacity Namespaced 21 27
storage.k8s.io/v1beta1 StorageClass Cluster 17 22
storage.k8s.io/v1beta1 VolumeAttachment Cluster 17 22
storage.k8s.io/v1beta1 VolumeAttributesClass Cluster 31 37
storagemigration.k8s.io/v1 StorageVersionMigration Cluster 37
storagemigration.k8s.io/v1alpha1 StorageVersionMigration Cluster 30 36
storagemigration.k8s.io/v1beta1 StorageVersionMigration Cluster 35 40
`;

/**
 * The messages of each apiVersion, in the notation of schema/table/define.ts, with fields in the order of their JSON.
 * A type that begins with a dot is in the same apiVersion.
 */
export const PACKAGES: Readonly<Record<string, string>> = {
  "admission.k8s.io/v1": `
message AdmissionRequest
1 uid string !
2 kind meta.k8s.io/v1.GroupVersionKind !
3 resource meta.k8s.io/v1.GroupVersionResource !
4 subResource string
13 requestKind meta.k8s.io/v1.GroupVersionKind *
14 requestResource meta.k8s.io/v1.GroupVersionResource *
15 requestSubResource string
5 name string
6 namespace string
7 operation string !
8 userInfo authentication.k8s.io/v1.UserInfo !
9 object Raw !
10 oldObject Raw !
11 dryRun bool *
12 options Raw !

message AdmissionResponse
1 uid string !
2 allowed bool !
3 status meta.k8s.io/v1.Status *
4 patch bytes
5 patchType string *
6 auditAnnotations map[string]
7 warnings []string

message AdmissionReview
1 request .AdmissionRequest *
2 response .AdmissionResponse *
`,
  "admission.k8s.io/v1beta1": `
message AdmissionRequest
1 uid string !
2 kind meta.k8s.io/v1.GroupVersionKind !
3 resource meta.k8s.io/v1.GroupVersionResource !
4 subResource string
13 requestKind meta.k8s.io/v1.GroupVersionKind *
14 requestResource meta.k8s.io/v1.GroupVersionResource *
15 requestSubResource string
5 name string
6 namespace string
7 operation string !
8 userInfo authentication.k8s.io/v1.UserInfo !
9 object Raw !
10 oldObject Raw !
11 dryRun bool *
12 options Raw !

message AdmissionResponse
1 uid string !
2 allowed bool !
3 status meta.k8s.io/v1.Status *
4 patch bytes
5 patchType string *
6 auditAnnotations map[string]
7 warnings []string

message AdmissionReview
1 request .AdmissionRequest *
2 response .AdmissionResponse *
`,
  "admissionregistration.k8s.io/v1": `
message ApplyConfiguration
1 expression string

message AuditAnnotation
1 key string !
2 valueExpression string !

message ExpressionWarning
2 fieldRef string !
3 warning string !

message JSONPatch
1 expression string

message MatchCondition
1 name string !
2 expression string !

message MatchResources
1 namespaceSelector meta.k8s.io/v1.LabelSelector *
2 objectSelector meta.k8s.io/v1.LabelSelector *
3 resourceRules [].NamedRuleWithOperations
4 excludeResourceRules [].NamedRuleWithOperations
7 matchPolicy string *

message MutatingAdmissionPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .MutatingAdmissionPolicySpec !

message MutatingAdmissionPolicyBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .MutatingAdmissionPolicyBindingSpec !

message MutatingAdmissionPolicyBindingSpec
1 policyName string
2 paramRef .ParamRef *
3 matchResources .MatchResources *

message MutatingAdmissionPolicySpec
1 paramKind .ParamKind *
2 matchConstraints .MatchResources *
3 variables [].Variable
4 mutations [].Mutation
5 failurePolicy string *
6 matchConditions [].MatchCondition
7 reinvocationPolicy string

message MutatingWebhook
1 name string !
2 clientConfig .WebhookClientConfig !
3 rules [].RuleWithOperations
4 failurePolicy string *
9 matchPolicy string *
5 namespaceSelector meta.k8s.io/v1.LabelSelector *
11 objectSelector meta.k8s.io/v1.LabelSelector *
6 sideEffects string * !
7 timeoutSeconds int32 *
8 admissionReviewVersions []string !
10 reinvocationPolicy string *
12 matchConditions [].MatchCondition

message MutatingWebhookConfiguration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 webhooks [].MutatingWebhook

message Mutation
2 patchType string !
3 applyConfiguration .ApplyConfiguration *
4 jsonPatch .JSONPatch *

message NamedRuleWithOperations
1 resourceNames []string
2 - .RuleWithOperations inline

message ParamKind
1 apiVersion string
2 kind string

message ParamRef
1 name string
2 namespace string
3 selector meta.k8s.io/v1.LabelSelector *
4 parameterNotFoundAction string *

message Rule
1 apiGroups []string
2 apiVersions []string
3 resources []string
4 scope string *

message RuleWithOperations
1 operations []string
2 - .Rule inline

message ServiceReference
1 namespace string !
2 name string !
3 path string *
4 port int32 *

message TypeChecking
1 expressionWarnings [].ExpressionWarning

message ValidatingAdmissionPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ValidatingAdmissionPolicySpec !
3 status .ValidatingAdmissionPolicyStatus !

message ValidatingAdmissionPolicyBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ValidatingAdmissionPolicyBindingSpec !

message ValidatingAdmissionPolicyBindingSpec
1 policyName string
2 paramRef .ParamRef *
3 matchResources .MatchResources *
4 validationActions []string

message ValidatingAdmissionPolicySpec
1 paramKind .ParamKind *
2 matchConstraints .MatchResources *
3 validations [].Validation
4 failurePolicy string *
5 auditAnnotations [].AuditAnnotation
6 matchConditions [].MatchCondition
7 variables [].Variable

message ValidatingAdmissionPolicyStatus
1 observedGeneration int64
2 typeChecking .TypeChecking *
3 conditions []meta.k8s.io/v1.Condition

message ValidatingWebhook
1 name string !
2 clientConfig .WebhookClientConfig !
3 rules [].RuleWithOperations
4 failurePolicy string *
9 matchPolicy string *
5 namespaceSelector meta.k8s.io/v1.LabelSelector *
10 objectSelector meta.k8s.io/v1.LabelSelector *
6 sideEffects string * !
7 timeoutSeconds int32 *
8 admissionReviewVersions []string !
11 matchConditions [].MatchCondition

message ValidatingWebhookConfiguration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 webhooks [].ValidatingWebhook

message Validation
1 expression string !
2 message string
3 reason string *
4 messageExpression string

message Variable
1 name string !
2 expression string !

message WebhookClientConfig
3 url string *
1 service .ServiceReference *
2 caBundle bytes
`,
  "admissionregistration.k8s.io/v1alpha1": `
message ApplyConfiguration
1 expression string

message AuditAnnotation
1 key string !
2 valueExpression string !

message ExpressionWarning
2 fieldRef string !
3 warning string !

message JSONPatch
1 expression string

message MatchResources
1 namespaceSelector meta.k8s.io/v1.LabelSelector *
2 objectSelector meta.k8s.io/v1.LabelSelector *
3 resourceRules [].NamedRuleWithOperations
4 excludeResourceRules [].NamedRuleWithOperations
7 matchPolicy string *

message MutatingAdmissionPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .MutatingAdmissionPolicySpec !

message MutatingAdmissionPolicyBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .MutatingAdmissionPolicyBindingSpec !

message MutatingAdmissionPolicyBindingSpec
1 policyName string
2 paramRef .ParamRef *
3 matchResources .MatchResources *

message MutatingAdmissionPolicySpec
1 paramKind .ParamKind *
2 matchConstraints .MatchResources *
3 variables [].Variable
4 mutations [].Mutation
5 failurePolicy string *
6 matchConditions []admissionregistration.k8s.io/v1.MatchCondition
7 reinvocationPolicy string

message Mutation
2 patchType string !
3 applyConfiguration .ApplyConfiguration *
4 jsonPatch .JSONPatch *

message NamedRuleWithOperations
1 resourceNames []string
2 - admissionregistration.k8s.io/v1.RuleWithOperations inline

message ParamKind
1 apiVersion string
2 kind string

message ParamRef
1 name string
2 namespace string
3 selector meta.k8s.io/v1.LabelSelector *
4 parameterNotFoundAction string *

message TypeChecking
1 expressionWarnings [].ExpressionWarning

message ValidatingAdmissionPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ValidatingAdmissionPolicySpec !
3 status .ValidatingAdmissionPolicyStatus *

message ValidatingAdmissionPolicyBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ValidatingAdmissionPolicyBindingSpec !

message ValidatingAdmissionPolicyBindingSpec
1 policyName string
2 paramRef .ParamRef *
3 matchResources .MatchResources *
4 validationActions []string

message ValidatingAdmissionPolicySpec
1 paramKind .ParamKind *
2 matchConstraints .MatchResources *
3 validations [].Validation
4 failurePolicy string *
5 auditAnnotations [].AuditAnnotation
6 matchConditions []admissionregistration.k8s.io/v1.MatchCondition
7 variables [].Variable

message ValidatingAdmissionPolicyStatus
1 observedGeneration int64
2 typeChecking .TypeChecking *
3 conditions []meta.k8s.io/v1.Condition

message Validation
1 expression string !
2 message string
3 reason string *
4 messageExpression string

message Variable
1 name string !
2 expression string !
`,
  "admissionregistration.k8s.io/v1beta1": `
message ApplyConfiguration
1 expression string

message AuditAnnotation
1 key string !
2 valueExpression string !

message ExpressionWarning
2 fieldRef string !
3 warning string !

message JSONPatch
1 expression string

message MatchCondition
1 name string !
2 expression string !

message MatchResources
1 namespaceSelector meta.k8s.io/v1.LabelSelector *
2 objectSelector meta.k8s.io/v1.LabelSelector *
3 resourceRules [].NamedRuleWithOperations
4 excludeResourceRules [].NamedRuleWithOperations
7 matchPolicy string *

message MutatingAdmissionPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .MutatingAdmissionPolicySpec !

message MutatingAdmissionPolicyBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .MutatingAdmissionPolicyBindingSpec !

message MutatingAdmissionPolicyBindingSpec
1 policyName string
2 paramRef .ParamRef *
3 matchResources .MatchResources *

message MutatingAdmissionPolicySpec
1 paramKind .ParamKind *
2 matchConstraints .MatchResources *
3 variables [].Variable
4 mutations [].Mutation
5 failurePolicy string *
6 matchConditions [].MatchCondition
7 reinvocationPolicy string

message MutatingWebhook
1 name string !
2 clientConfig .WebhookClientConfig !
3 rules []admissionregistration.k8s.io/v1.RuleWithOperations
4 failurePolicy string *
9 matchPolicy string *
5 namespaceSelector meta.k8s.io/v1.LabelSelector *
11 objectSelector meta.k8s.io/v1.LabelSelector *
6 sideEffects string *
7 timeoutSeconds int32 *
8 admissionReviewVersions []string
10 reinvocationPolicy string *
12 matchConditions [].MatchCondition

message MutatingWebhookConfiguration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 webhooks [].MutatingWebhook

message Mutation
2 patchType string !
3 applyConfiguration .ApplyConfiguration *
4 jsonPatch .JSONPatch *

message NamedRuleWithOperations
1 resourceNames []string
2 - admissionregistration.k8s.io/v1.RuleWithOperations inline

message ParamKind
1 apiVersion string
2 kind string

message ParamRef
1 name string
2 namespace string
3 selector meta.k8s.io/v1.LabelSelector *
4 parameterNotFoundAction string *

message Rule
1 apiGroups []string
2 apiVersions []string
3 resources []string
4 scope string *

message RuleWithOperations
1 operations []string
2 - .Rule inline

message ServiceReference
1 namespace string !
2 name string !
3 path string *
4 port int32 *

message TypeChecking
1 expressionWarnings [].ExpressionWarning

message ValidatingAdmissionPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ValidatingAdmissionPolicySpec !
3 status .ValidatingAdmissionPolicyStatus !

message ValidatingAdmissionPolicyBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ValidatingAdmissionPolicyBindingSpec !

message ValidatingAdmissionPolicyBindingSpec
1 policyName string
2 paramRef .ParamRef *
3 matchResources .MatchResources *
4 validationActions []string

message ValidatingAdmissionPolicySpec
1 paramKind .ParamKind *
2 matchConstraints .MatchResources *
3 validations [].Validation
4 failurePolicy string *
5 auditAnnotations [].AuditAnnotation
6 matchConditions [].MatchCondition
7 variables [].Variable

message ValidatingAdmissionPolicyStatus
1 observedGeneration int64
2 typeChecking .TypeChecking *
3 conditions []meta.k8s.io/v1.Condition

message ValidatingWebhook
1 name string !
2 clientConfig .WebhookClientConfig !
3 rules []admissionregistration.k8s.io/v1.RuleWithOperations
4 failurePolicy string *
9 matchPolicy string *
5 namespaceSelector meta.k8s.io/v1.LabelSelector *
10 objectSelector meta.k8s.io/v1.LabelSelector *
6 sideEffects string *
7 timeoutSeconds int32 *
8 admissionReviewVersions []string
11 matchConditions [].MatchCondition

message ValidatingWebhookConfiguration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 webhooks [].ValidatingWebhook

message Validation
1 expression string !
2 message string
3 reason string *
4 messageExpression string

message Variable
1 name string !
2 expression string !

message WebhookClientConfig
3 url string *
1 service .ServiceReference *
2 caBundle bytes
`,
  "apidiscovery.k8s.io/v2": `
message APIGroupDiscovery
1 metadata meta.k8s.io/v1.ObjectMeta !
2 versions [].APIVersionDiscovery

message APIResourceDiscovery
1 resource string !
2 responseKind meta.k8s.io/v1.GroupVersionKind *
3 scope string !
4 singularResource string !
5 verbs []string !
6 shortNames []string
7 categories []string
8 subresources [].APISubresourceDiscovery

message APISubresourceDiscovery
1 subresource string !
2 responseKind meta.k8s.io/v1.GroupVersionKind *
3 acceptedTypes []meta.k8s.io/v1.GroupVersionKind
4 verbs []string !

message APIVersionDiscovery
1 version string !
2 resources [].APIResourceDiscovery
3 freshness string
`,
  "apidiscovery.k8s.io/v2beta1": `
message APIGroupDiscovery
1 metadata meta.k8s.io/v1.ObjectMeta !
2 versions [].APIVersionDiscovery

message APIResourceDiscovery
1 resource string !
2 responseKind meta.k8s.io/v1.GroupVersionKind *
3 scope string !
4 singularResource string !
5 verbs []string !
6 shortNames []string
7 categories []string
8 subresources [].APISubresourceDiscovery

message APISubresourceDiscovery
1 subresource string !
2 responseKind meta.k8s.io/v1.GroupVersionKind *
3 acceptedTypes []meta.k8s.io/v1.GroupVersionKind
4 verbs []string !

message APIVersionDiscovery
1 version string !
2 resources [].APIResourceDiscovery
3 freshness string
`,
  "apiextensions.k8s.io/v1": `
message ConversionRequest
1 uid string !
2 desiredAPIVersion string !
3 objects []Raw !

message ConversionResponse
1 uid string !
2 convertedObjects []Raw !
3 result meta.k8s.io/v1.Status !

message ConversionReview
1 request .ConversionRequest *
2 response .ConversionResponse *

message CustomResourceColumnDefinition
1 name string !
2 type string !
3 format string
4 description string
5 priority int32
6 jsonPath string !

message CustomResourceConversion
1 strategy string !
2 webhook .WebhookConversion *

message CustomResourceDefinition
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CustomResourceDefinitionSpec !
3 status .CustomResourceDefinitionStatus !

message CustomResourceDefinitionCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string
6 observedGeneration int64

message CustomResourceDefinitionNames
1 plural string !
2 singular string
3 shortNames []string
4 kind string !
5 listKind string
6 categories []string

message CustomResourceDefinitionSpec
1 group string !
3 names .CustomResourceDefinitionNames !
4 scope string !
7 versions [].CustomResourceDefinitionVersion !
9 conversion .CustomResourceConversion *
10 preserveUnknownFields bool

message CustomResourceDefinitionStatus
1 conditions [].CustomResourceDefinitionCondition !
2 acceptedNames .CustomResourceDefinitionNames !
3 storedVersions []string !
4 observedGeneration int64

message CustomResourceDefinitionVersion
1 name string !
2 served bool !
3 storage bool !
7 deprecated bool
8 deprecationWarning string *
4 schema .CustomResourceValidation *
5 subresources .CustomResourceSubresources *
6 additionalPrinterColumns [].CustomResourceColumnDefinition
9 selectableFields [].SelectableField

message CustomResourceSubresourceScale
1 specReplicasPath string !
2 statusReplicasPath string !
3 labelSelectorPath string *

message CustomResourceSubresourceStatus

message CustomResourceSubresources
1 status .CustomResourceSubresourceStatus *
2 scale .CustomResourceSubresourceScale *

message CustomResourceValidation
1 openAPIV3Schema .JSONSchemaProps *

message ExternalDocumentation
1 description string
2 url string

message JSONSchemaProps
1 id string
2 $schema string
3 $ref string *
4 description string
5 type string
6 format string
7 title string
8 default JSON *
9 maximum double *
10 exclusiveMaximum bool
11 minimum double *
12 exclusiveMinimum bool
13 maxLength int64 *
14 minLength int64 *
15 pattern string
16 maxItems int64 *
17 minItems int64 *
18 uniqueItems bool
19 multipleOf double *
20 enum []JSON
21 maxProperties int64 *
22 minProperties int64 *
23 required []string
24 items SchemaOrArray *
25 allOf [].JSONSchemaProps
26 oneOf [].JSONSchemaProps
27 anyOf [].JSONSchemaProps
28 not .JSONSchemaProps *
29 properties map[.JSONSchemaProps]
30 additionalProperties SchemaOrBool *
31 patternProperties map[.JSONSchemaProps]
32 dependencies map[SchemaOrStrings]
33 additionalItems SchemaOrBool *
34 definitions map[.JSONSchemaProps]
35 externalDocs .ExternalDocumentation *
36 example JSON *
37 nullable bool
38 x-kubernetes-preserve-unknown-fields bool *
39 x-kubernetes-embedded-resource bool
40 x-kubernetes-int-or-string bool
41 x-kubernetes-list-map-keys []string
42 x-kubernetes-list-type string *
43 x-kubernetes-map-type string *
44 x-kubernetes-validations [].ValidationRule

message SelectableField
1 jsonPath string !

message ServiceReference
1 namespace string !
2 name string !
3 path string *
4 port int32 *

message ValidationRule
1 rule string !
2 message string
3 messageExpression string
4 reason string *
5 fieldPath string
6 optionalOldSelf bool *

message WebhookClientConfig
3 url string *
1 service .ServiceReference *
2 caBundle bytes

message WebhookConversion
2 clientConfig .WebhookClientConfig *
3 conversionReviewVersions []string !
`,
  "apiextensions.k8s.io/v1beta1": `
message ConversionRequest
1 uid string !
2 desiredAPIVersion string !
3 objects []Raw !

message ConversionResponse
1 uid string !
2 convertedObjects []Raw !
3 result meta.k8s.io/v1.Status !

message ConversionReview
1 request .ConversionRequest *
2 response .ConversionResponse *

message CustomResourceColumnDefinition
1 name string !
2 type string !
3 format string
4 description string
5 priority int32
6 JSONPath string !

message CustomResourceConversion
1 strategy string !
2 webhookClientConfig .WebhookClientConfig *
3 conversionReviewVersions []string

message CustomResourceDefinition
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CustomResourceDefinitionSpec !
3 status .CustomResourceDefinitionStatus !

message CustomResourceDefinitionCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string
6 observedGeneration int64

message CustomResourceDefinitionNames
1 plural string !
2 singular string
3 shortNames []string
4 kind string !
5 listKind string
6 categories []string

message CustomResourceDefinitionSpec
1 group string !
2 version string
3 names .CustomResourceDefinitionNames !
4 scope string !
5 validation .CustomResourceValidation *
6 subresources .CustomResourceSubresources *
7 versions [].CustomResourceDefinitionVersion
8 additionalPrinterColumns [].CustomResourceColumnDefinition
11 selectableFields [].SelectableField
9 conversion .CustomResourceConversion *
10 preserveUnknownFields bool *

message CustomResourceDefinitionStatus
1 conditions [].CustomResourceDefinitionCondition !
2 acceptedNames .CustomResourceDefinitionNames !
3 storedVersions []string !
4 observedGeneration int64

message CustomResourceDefinitionVersion
1 name string !
2 served bool !
3 storage bool !
7 deprecated bool
8 deprecationWarning string *
4 schema .CustomResourceValidation *
5 subresources .CustomResourceSubresources *
6 additionalPrinterColumns [].CustomResourceColumnDefinition
9 selectableFields [].SelectableField

message CustomResourceSubresourceScale
1 specReplicasPath string !
2 statusReplicasPath string !
3 labelSelectorPath string *

message CustomResourceSubresourceStatus

message CustomResourceSubresources
1 status .CustomResourceSubresourceStatus *
2 scale .CustomResourceSubresourceScale *

message CustomResourceValidation
1 openAPIV3Schema .JSONSchemaProps *

message ExternalDocumentation
1 description string
2 url string

message JSONSchemaProps
1 id string
2 $schema string
3 $ref string *
4 description string
5 type string
6 format string
7 title string
8 default JSON *
9 maximum double *
10 exclusiveMaximum bool
11 minimum double *
12 exclusiveMinimum bool
13 maxLength int64 *
14 minLength int64 *
15 pattern string
16 maxItems int64 *
17 minItems int64 *
18 uniqueItems bool
19 multipleOf double *
20 enum []JSON
21 maxProperties int64 *
22 minProperties int64 *
23 required []string
24 items SchemaOrArray *
25 allOf [].JSONSchemaProps
26 oneOf [].JSONSchemaProps
27 anyOf [].JSONSchemaProps
28 not .JSONSchemaProps *
29 properties map[.JSONSchemaProps]
30 additionalProperties SchemaOrBool *
31 patternProperties map[.JSONSchemaProps]
32 dependencies map[SchemaOrStrings]
33 additionalItems SchemaOrBool *
34 definitions map[.JSONSchemaProps]
35 externalDocs .ExternalDocumentation *
36 example JSON *
37 nullable bool
38 x-kubernetes-preserve-unknown-fields bool *
39 x-kubernetes-embedded-resource bool
40 x-kubernetes-int-or-string bool
41 x-kubernetes-list-map-keys []string
42 x-kubernetes-list-type string *
43 x-kubernetes-map-type string *
44 x-kubernetes-validations [].ValidationRule

message SelectableField
1 jsonPath string !

message ServiceReference
1 namespace string !
2 name string !
3 path string *
4 port int32 *

message ValidationRule
1 rule string !
2 message string
3 messageExpression string
4 reason string *
5 fieldPath string
6 optionalOldSelf bool *

message WebhookClientConfig
3 url string *
1 service .ServiceReference *
2 caBundle bytes
`,
  "apiregistration.k8s.io/v1": `
message APIService
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .APIServiceSpec !
3 status .APIServiceStatus !

message APIServiceCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message APIServiceSpec
1 service .ServiceReference *
2 group string
3 version string
4 insecureSkipTLSVerify bool
5 caBundle bytes
7 groupPriorityMinimum int32 !
8 versionPriority int32 !

message APIServiceStatus
1 conditions [].APIServiceCondition

message ServiceReference
1 namespace string
2 name string
3 port int32 *
`,
  "apiregistration.k8s.io/v1beta1": `
message APIService
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .APIServiceSpec !
3 status .APIServiceStatus !

message APIServiceCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message APIServiceSpec
1 service .ServiceReference *
2 group string
3 version string
4 insecureSkipTLSVerify bool
5 caBundle bytes
7 groupPriorityMinimum int32 !
8 versionPriority int32 !

message APIServiceStatus
1 conditions [].APIServiceCondition

message ServiceReference
1 namespace string
2 name string
3 port int32 *
`,
  "internal.apiserver.k8s.io/v1alpha1": `
message ServerStorageVersion
1 apiServerID string
2 encodingVersion string
3 decodableVersions []string
4 servedVersions []string

message StorageVersion
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .StorageVersionSpec !
3 status .StorageVersionStatus !

message StorageVersionCondition
1 type string !
2 status string !
3 observedGeneration int64
4 lastTransitionTime Time !
5 reason string !
6 message string

message StorageVersionSpec

message StorageVersionStatus
1 storageVersions [].ServerStorageVersion
2 commonEncodingVersion string *
3 conditions [].StorageVersionCondition
`,
  "apps/v1": `
message ControllerRevision
1 metadata meta.k8s.io/v1.ObjectMeta !
2 data Raw !
3 revision int64 !

message DaemonSet
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DaemonSetSpec !
3 status .DaemonSetStatus !

message DaemonSetCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message DaemonSetSpec
1 selector meta.k8s.io/v1.LabelSelector * !
2 template v1.PodTemplateSpec !
3 updateStrategy .DaemonSetUpdateStrategy !
4 minReadySeconds int32
6 revisionHistoryLimit int32 *

message DaemonSetStatus
1 currentNumberScheduled int32 !
2 numberMisscheduled int32 !
3 desiredNumberScheduled int32 !
4 numberReady int32 !
5 observedGeneration int64
6 updatedNumberScheduled int32
7 numberAvailable int32
8 numberUnavailable int32
9 collisionCount int32 *
10 conditions [].DaemonSetCondition

message DaemonSetUpdateStrategy
1 type string
2 rollingUpdate .RollingUpdateDaemonSet *

message Deployment
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeploymentSpec !
3 status .DeploymentStatus !

message DeploymentCondition
1 type string !
2 status string !
6 lastUpdateTime Time !
7 lastTransitionTime Time !
4 reason string
5 message string

message DeploymentSchedulingConfiguration
1 schedulingPolicy scheduling.k8s.io/v1.WorkloadPodGroupSchedulingPolicy *
2 schedulingConstraints scheduling.k8s.io/v1.WorkloadPodGroupSchedulingConstraints *
3 disruptionMode scheduling.k8s.io/v1.WorkloadPodGroupDisruptionMode *
4 resourceClaims []scheduling.k8s.io/v1.WorkloadPodGroupResourceClaim

message DeploymentSpec
1 replicas int32 *
2 selector meta.k8s.io/v1.LabelSelector * !
3 template v1.PodTemplateSpec !
4 strategy .DeploymentStrategy !
5 minReadySeconds int32
6 revisionHistoryLimit int32 *
7 paused bool
9 progressDeadlineSeconds int32 *
10 scheduling .DeploymentSchedulingConfiguration *

message DeploymentStatus
1 observedGeneration int64
2 replicas int32
3 updatedReplicas int32
7 readyReplicas int32
4 availableReplicas int32
5 unavailableReplicas int32
9 terminatingReplicas int32 *
6 conditions [].DeploymentCondition
8 collisionCount int32 *

message DeploymentStrategy
1 type string
2 rollingUpdate .RollingUpdateDeployment *

message ReplicaSet
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ReplicaSetSpec !
3 status .ReplicaSetStatus !

message ReplicaSetCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message ReplicaSetSpec
1 replicas int32 *
4 minReadySeconds int32
2 selector meta.k8s.io/v1.LabelSelector * !
3 template v1.PodTemplateSpec !

message ReplicaSetStatus
1 replicas int32 !
2 fullyLabeledReplicas int32
4 readyReplicas int32
5 availableReplicas int32
7 terminatingReplicas int32 *
3 observedGeneration int64
6 conditions [].ReplicaSetCondition

message RollingUpdateDaemonSet
1 maxUnavailable IntOrString *
2 maxSurge IntOrString *

message RollingUpdateDeployment
1 maxUnavailable IntOrString *
2 maxSurge IntOrString *

message RollingUpdateStatefulSetStrategy
1 partition int32 *
2 maxUnavailable IntOrString *

message StatefulSet
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .StatefulSetSpec !
3 status .StatefulSetStatus !

message StatefulSetCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message StatefulSetOrdinals
1 start int32 !

message StatefulSetPersistentVolumeClaimRetentionPolicy
1 whenDeleted string
2 whenScaled string

message StatefulSetSpec
1 replicas int32 *
2 selector meta.k8s.io/v1.LabelSelector * !
3 template v1.PodTemplateSpec !
4 volumeClaimTemplates []v1.PersistentVolumeClaim
5 serviceName string !
6 podManagementPolicy string
7 updateStrategy .StatefulSetUpdateStrategy !
8 revisionHistoryLimit int32 *
9 minReadySeconds int32
10 persistentVolumeClaimRetentionPolicy .StatefulSetPersistentVolumeClaimRetentionPolicy *
11 ordinals .StatefulSetOrdinals *

message StatefulSetStatus
1 observedGeneration int64
2 replicas int32 !
3 readyReplicas int32
4 currentReplicas int32
5 updatedReplicas int32
6 currentRevision string
7 updateRevision string
9 collisionCount int32 *
10 conditions [].StatefulSetCondition
11 availableReplicas int32 *

message StatefulSetUpdateStrategy
1 type string
2 rollingUpdate .RollingUpdateStatefulSetStrategy *
`,
  "apps/v1beta1": `
message ControllerRevision
1 metadata meta.k8s.io/v1.ObjectMeta !
2 data Raw !
3 revision int64 !

message Deployment
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeploymentSpec !
3 status .DeploymentStatus !

message DeploymentCondition
1 type string !
2 status string !
6 lastUpdateTime Time !
7 lastTransitionTime Time !
4 reason string
5 message string

message DeploymentRollback
1 name string !
2 updatedAnnotations map[string]
3 rollbackTo .RollbackConfig !

message DeploymentSchedulingConfiguration
1 schedulingPolicy scheduling.k8s.io/v1.WorkloadPodGroupSchedulingPolicy *
2 schedulingConstraints scheduling.k8s.io/v1.WorkloadPodGroupSchedulingConstraints *
3 disruptionMode scheduling.k8s.io/v1.WorkloadPodGroupDisruptionMode *
4 resourceClaims []scheduling.k8s.io/v1.WorkloadPodGroupResourceClaim

message DeploymentSpec
1 replicas int32 *
2 selector meta.k8s.io/v1.LabelSelector *
3 template v1.PodTemplateSpec !
4 strategy .DeploymentStrategy !
5 minReadySeconds int32
6 revisionHistoryLimit int32 *
7 paused bool
8 rollbackTo .RollbackConfig *
9 progressDeadlineSeconds int32 *
10 scheduling .DeploymentSchedulingConfiguration *

message DeploymentStatus
1 observedGeneration int64
2 replicas int32
3 updatedReplicas int32
7 readyReplicas int32
4 availableReplicas int32
5 unavailableReplicas int32
9 terminatingReplicas int32 *
6 conditions [].DeploymentCondition
8 collisionCount int32 *

message DeploymentStrategy
1 type string
2 rollingUpdate .RollingUpdateDeployment *

message RollbackConfig
1 revision int64

message RollingUpdateDeployment
1 maxUnavailable IntOrString *
2 maxSurge IntOrString *

message RollingUpdateStatefulSetStrategy
1 partition int32 *
2 maxUnavailable IntOrString *

message Scale
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ScaleSpec !
3 status .ScaleStatus !

message ScaleSpec
1 replicas int32

message ScaleStatus
1 replicas int32 !
2 selector map[string]
3 targetSelector string

message StatefulSet
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .StatefulSetSpec !
3 status .StatefulSetStatus !

message StatefulSetCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message StatefulSetOrdinals
1 start int32 !

message StatefulSetPersistentVolumeClaimRetentionPolicy
1 whenDeleted string
2 whenScaled string

message StatefulSetSpec
1 replicas int32 *
2 selector meta.k8s.io/v1.LabelSelector *
3 template v1.PodTemplateSpec !
4 volumeClaimTemplates []v1.PersistentVolumeClaim
5 serviceName string !
6 podManagementPolicy string
7 updateStrategy .StatefulSetUpdateStrategy !
8 revisionHistoryLimit int32 *
9 minReadySeconds int32
10 persistentVolumeClaimRetentionPolicy .StatefulSetPersistentVolumeClaimRetentionPolicy *
11 ordinals .StatefulSetOrdinals *

message StatefulSetStatus
1 observedGeneration int64 *
2 replicas int32 !
3 readyReplicas int32
4 currentReplicas int32
5 updatedReplicas int32
6 currentRevision string
7 updateRevision string
9 collisionCount int32 *
10 conditions [].StatefulSetCondition
11 availableReplicas int32 *

message StatefulSetUpdateStrategy
1 type string
2 rollingUpdate .RollingUpdateStatefulSetStrategy *
`,
  "apps/v1beta2": `
message ControllerRevision
1 metadata meta.k8s.io/v1.ObjectMeta !
2 data Raw !
3 revision int64 !

message DaemonSet
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DaemonSetSpec !
3 status .DaemonSetStatus !

message DaemonSetCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message DaemonSetSpec
1 selector meta.k8s.io/v1.LabelSelector * !
2 template v1.PodTemplateSpec !
3 updateStrategy .DaemonSetUpdateStrategy !
4 minReadySeconds int32
6 revisionHistoryLimit int32 *

message DaemonSetStatus
1 currentNumberScheduled int32 !
2 numberMisscheduled int32 !
3 desiredNumberScheduled int32 !
4 numberReady int32 !
5 observedGeneration int64
6 updatedNumberScheduled int32
7 numberAvailable int32
8 numberUnavailable int32
9 collisionCount int32 *
10 conditions [].DaemonSetCondition

message DaemonSetUpdateStrategy
1 type string
2 rollingUpdate .RollingUpdateDaemonSet *

message Deployment
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeploymentSpec !
3 status .DeploymentStatus !

message DeploymentCondition
1 type string !
2 status string !
6 lastUpdateTime Time !
7 lastTransitionTime Time !
4 reason string
5 message string

message DeploymentSchedulingConfiguration
1 schedulingPolicy scheduling.k8s.io/v1.WorkloadPodGroupSchedulingPolicy *
2 schedulingConstraints scheduling.k8s.io/v1.WorkloadPodGroupSchedulingConstraints *
3 disruptionMode scheduling.k8s.io/v1.WorkloadPodGroupDisruptionMode *
4 resourceClaims []scheduling.k8s.io/v1.WorkloadPodGroupResourceClaim

message DeploymentSpec
1 replicas int32 *
2 selector meta.k8s.io/v1.LabelSelector * !
3 template v1.PodTemplateSpec !
4 strategy .DeploymentStrategy !
5 minReadySeconds int32
6 revisionHistoryLimit int32 *
7 paused bool
9 progressDeadlineSeconds int32 *
10 scheduling .DeploymentSchedulingConfiguration *

message DeploymentStatus
1 observedGeneration int64
2 replicas int32
3 updatedReplicas int32
7 readyReplicas int32
4 availableReplicas int32
5 unavailableReplicas int32
9 terminatingReplicas int32 *
6 conditions [].DeploymentCondition
8 collisionCount int32 *

message DeploymentStrategy
1 type string
2 rollingUpdate .RollingUpdateDeployment *

message ReplicaSet
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ReplicaSetSpec !
3 status .ReplicaSetStatus !

message ReplicaSetCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message ReplicaSetSpec
1 replicas int32 *
4 minReadySeconds int32
2 selector meta.k8s.io/v1.LabelSelector * !
3 template v1.PodTemplateSpec !

message ReplicaSetStatus
1 replicas int32 !
2 fullyLabeledReplicas int32
4 readyReplicas int32
5 availableReplicas int32
7 terminatingReplicas int32 *
3 observedGeneration int64
6 conditions [].ReplicaSetCondition

message RollingUpdateDaemonSet
1 maxUnavailable IntOrString *
2 maxSurge IntOrString *

message RollingUpdateDeployment
1 maxUnavailable IntOrString *
2 maxSurge IntOrString *

message RollingUpdateStatefulSetStrategy
1 partition int32 *
2 maxUnavailable IntOrString *

message Scale
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ScaleSpec !
3 status .ScaleStatus !

message ScaleSpec
1 replicas int32

message ScaleStatus
1 replicas int32 !
2 selector map[string]
3 targetSelector string

message StatefulSet
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .StatefulSetSpec !
3 status .StatefulSetStatus !

message StatefulSetCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message StatefulSetOrdinals
1 start int32 !

message StatefulSetPersistentVolumeClaimRetentionPolicy
1 whenDeleted string
2 whenScaled string

message StatefulSetSpec
1 replicas int32 *
2 selector meta.k8s.io/v1.LabelSelector * !
3 template v1.PodTemplateSpec !
4 volumeClaimTemplates []v1.PersistentVolumeClaim
5 serviceName string !
6 podManagementPolicy string
7 updateStrategy .StatefulSetUpdateStrategy !
8 revisionHistoryLimit int32 *
9 minReadySeconds int32
10 persistentVolumeClaimRetentionPolicy .StatefulSetPersistentVolumeClaimRetentionPolicy *
11 ordinals .StatefulSetOrdinals *

message StatefulSetStatus
1 observedGeneration int64
2 replicas int32 !
3 readyReplicas int32
4 currentReplicas int32
5 updatedReplicas int32
6 currentRevision string
7 updateRevision string
9 collisionCount int32 *
10 conditions [].StatefulSetCondition
11 availableReplicas int32 *

message StatefulSetUpdateStrategy
1 type string
2 rollingUpdate .RollingUpdateStatefulSetStrategy *
`,
  "auditregistration.k8s.io/v1alpha1": `
message AuditSink
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .AuditSinkSpec !

message AuditSinkSpec
1 policy .Policy !
2 webhook .Webhook !

message Policy
1 level string !
2 stages []string !

message ServiceReference
1 namespace string !
2 name string !
3 path string *
4 port int32 *

message Webhook
1 throttle .WebhookThrottleConfig *
2 clientConfig .WebhookClientConfig !

message WebhookClientConfig
1 url string *
2 service .ServiceReference *
3 caBundle bytes

message WebhookThrottleConfig
1 qps int64 *
2 burst int64 *
`,
  "authentication.k8s.io/v1": `
message BoundObjectReference
1 kind string
2 apiVersion string
3 name string
4 uid string

message SelfSubjectReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 status .SelfSubjectReviewStatus !

message SelfSubjectReviewStatus
1 userInfo .UserInfo !

message TokenRequest
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .TokenRequestSpec !
3 status .TokenRequestStatus !

message TokenRequestSpec
1 audiences []string !
4 expirationSeconds int64 * !
3 boundObjectRef .BoundObjectReference * !
5 attestations map[[]string]

message TokenRequestStatus
1 token string !
2 expirationTimestamp Time !

message TokenReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .TokenReviewSpec !
3 status .TokenReviewStatus !

message TokenReviewSpec
1 token string
2 audiences []string

message TokenReviewStatus
1 authenticated bool
2 user .UserInfo !
4 audiences []string
3 error string

message UserInfo
1 username string
2 uid string
3 groups []string
4 extra map[[]string]
`,
  "authentication.k8s.io/v1alpha1": `
message SelfSubjectReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 status .SelfSubjectReviewStatus !

message SelfSubjectReviewStatus
1 userInfo authentication.k8s.io/v1.UserInfo !
`,
  "authentication.k8s.io/v1beta1": `
message SelfSubjectReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 status .SelfSubjectReviewStatus !

message SelfSubjectReviewStatus
1 userInfo authentication.k8s.io/v1.UserInfo !

message TokenReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .TokenReviewSpec !
3 status .TokenReviewStatus !

message TokenReviewSpec
1 token string
2 audiences []string

message TokenReviewStatus
1 authenticated bool
2 user .UserInfo !
4 audiences []string
3 error string

message UserInfo
1 username string
2 uid string
3 groups []string
4 extra map[[]string]
`,
  "authorization.k8s.io/v1": `
message AuthorizationOptions
1 handledDecisionTypes []string !

message Condition
1 id string !
2 condition string
3 type string
4 description string

message ConditionsAwareDecision
1 type string !
2 deny .UnconditionalDecision *
3 noOpinion .UnconditionalDecision *
4 allow .UnconditionalDecision *
5 conditionsMap .ConditionsMap *
6 union [].NamedConditionsAwareDecision

message ConditionsMap
1 denyConditions [].Condition
2 noOpinionConditions [].Condition
3 allowConditions [].Condition

message FieldSelectorAttributes
1 rawSelector string
2 requirements []meta.k8s.io/v1.FieldSelectorRequirement

message LabelSelectorAttributes
1 rawSelector string
2 requirements []meta.k8s.io/v1.LabelSelectorRequirement

message LocalSubjectAccessReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .SubjectAccessReviewSpec !
3 status .SubjectAccessReviewStatus !

message NamedConditionsAwareDecision
1 authorizerName string !
2 decision .ConditionsAwareDecision !

message NonResourceAttributes
1 path string
2 verb string

message NonResourceRule
1 verbs []string !
2 nonResourceURLs []string

message ResourceAttributes
1 namespace string
2 verb string
3 group string
4 version string
5 resource string
6 subresource string
7 name string
8 fieldSelector .FieldSelectorAttributes *
9 labelSelector .LabelSelectorAttributes *

message ResourceRule
1 verbs []string !
2 apiGroups []string
3 resources []string
4 resourceNames []string

message SelfSubjectAccessReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .SelfSubjectAccessReviewSpec !
3 status .SubjectAccessReviewStatus !

message SelfSubjectAccessReviewSpec
1 resourceAttributes .ResourceAttributes *
2 nonResourceAttributes .NonResourceAttributes *
3 authorizationOptions .AuthorizationOptions *

message SelfSubjectRulesReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .SelfSubjectRulesReviewSpec !
3 status .SubjectRulesReviewStatus !

message SelfSubjectRulesReviewSpec
1 namespace string

message SubjectAccessReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .SubjectAccessReviewSpec !
3 status .SubjectAccessReviewStatus !

message SubjectAccessReviewSpec
1 resourceAttributes .ResourceAttributes *
2 nonResourceAttributes .NonResourceAttributes *
3 user string
4 groups []string
5 extra map[[]string]
6 uid string
7 authorizationOptions .AuthorizationOptions *

message SubjectAccessReviewStatus
1 allowed bool !
4 denied bool
2 reason string
3 evaluationError string
5 conditionalDecision .ConditionsAwareDecision *

message SubjectRulesReviewStatus
1 resourceRules [].ResourceRule !
2 nonResourceRules [].NonResourceRule !
3 incomplete bool !
4 evaluationError string

message UnconditionalDecision
1 reason string
2 evaluationError string
`,
  "authorization.k8s.io/v1alpha1": `
message AuthorizationConditionsRequest
1 decision authorization.k8s.io/v1.ConditionsAwareDecision !
2 admissionRequest admission.k8s.io/v1.AdmissionRequest *

message AuthorizationConditionsResponse
1 uid string !
2 decision authorization.k8s.io/v1.ConditionsAwareDecision !

message AuthorizationConditionsReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 request .AuthorizationConditionsRequest *
3 response .AuthorizationConditionsResponse *
`,
  "authorization.k8s.io/v1beta1": `
message LocalSubjectAccessReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .SubjectAccessReviewSpec !
3 status .SubjectAccessReviewStatus !

message NonResourceAttributes
1 path string
2 verb string

message NonResourceRule
1 verbs []string !
2 nonResourceURLs []string

message ResourceAttributes
1 namespace string
2 verb string
3 group string
4 version string
5 resource string
6 subresource string
7 name string
8 fieldSelector authorization.k8s.io/v1.FieldSelectorAttributes *
9 labelSelector authorization.k8s.io/v1.LabelSelectorAttributes *

message ResourceRule
1 verbs []string !
2 apiGroups []string
3 resources []string
4 resourceNames []string

message SelfSubjectAccessReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .SelfSubjectAccessReviewSpec !
3 status .SubjectAccessReviewStatus !

message SelfSubjectAccessReviewSpec
1 resourceAttributes .ResourceAttributes *
2 nonResourceAttributes .NonResourceAttributes *

message SelfSubjectRulesReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .SelfSubjectRulesReviewSpec !
3 status .SubjectRulesReviewStatus !

message SelfSubjectRulesReviewSpec
1 namespace string

message SubjectAccessReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .SubjectAccessReviewSpec !
3 status .SubjectAccessReviewStatus !

message SubjectAccessReviewSpec
1 resourceAttributes .ResourceAttributes *
2 nonResourceAttributes .NonResourceAttributes *
3 user string
4 group []string
5 extra map[[]string]
6 uid string

message SubjectAccessReviewStatus
1 allowed bool !
4 denied bool
2 reason string
3 evaluationError string

message SubjectRulesReviewStatus
1 resourceRules [].ResourceRule !
2 nonResourceRules [].NonResourceRule !
3 incomplete bool !
4 evaluationError string
`,
  "autoscaling/v1": `
message ContainerResourceMetricSource
1 name string !
2 targetAverageUtilization int32 *
3 targetAverageValue Quantity *
5 container string !

message ContainerResourceMetricStatus
1 name string !
2 currentAverageUtilization int32 *
3 currentAverageValue Quantity !
4 container string !

message CrossVersionObjectReference
1 kind string !
2 name string !
3 apiVersion string

message ExternalMetricSource
1 metricName string !
2 metricSelector meta.k8s.io/v1.LabelSelector *
3 targetValue Quantity *
4 targetAverageValue Quantity *

message ExternalMetricStatus
1 metricName string !
2 metricSelector meta.k8s.io/v1.LabelSelector *
3 currentValue Quantity !
4 currentAverageValue Quantity *

message HorizontalPodAutoscaler
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .HorizontalPodAutoscalerSpec !
3 status .HorizontalPodAutoscalerStatus !

message HorizontalPodAutoscalerCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string
6 observedGeneration int64 *

message HorizontalPodAutoscalerSpec
1 scaleTargetRef .CrossVersionObjectReference !
2 minReplicas int32 *
3 maxReplicas int32 !
4 targetCPUUtilizationPercentage int32 *

message HorizontalPodAutoscalerStatus
1 observedGeneration int64 *
2 lastScaleTime Time *
3 currentReplicas int32 !
4 desiredReplicas int32 !
5 currentCPUUtilizationPercentage int32 *

message MetricSpec
1 type string !
2 object .ObjectMetricSource *
3 pods .PodsMetricSource *
4 resource .ResourceMetricSource *
7 containerResource .ContainerResourceMetricSource *
5 external .ExternalMetricSource *

message MetricStatus
1 type string !
2 object .ObjectMetricStatus *
3 pods .PodsMetricStatus *
4 resource .ResourceMetricStatus *
7 containerResource .ContainerResourceMetricStatus *
5 external .ExternalMetricStatus *

message ObjectMetricSource
1 target .CrossVersionObjectReference !
2 metricName string !
3 targetValue Quantity !
4 selector meta.k8s.io/v1.LabelSelector *
5 averageValue Quantity *

message ObjectMetricStatus
1 target .CrossVersionObjectReference !
2 metricName string !
3 currentValue Quantity !
4 selector meta.k8s.io/v1.LabelSelector *
5 averageValue Quantity *

message PodsMetricSource
1 metricName string !
2 targetAverageValue Quantity !
3 selector meta.k8s.io/v1.LabelSelector *

message PodsMetricStatus
1 metricName string !
2 currentAverageValue Quantity !
3 selector meta.k8s.io/v1.LabelSelector *

message ResourceMetricSource
1 name string !
2 targetAverageUtilization int32 *
3 targetAverageValue Quantity *

message ResourceMetricStatus
1 name string !
2 currentAverageUtilization int32 *
3 currentAverageValue Quantity !

message Scale
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ScaleSpec !
3 status .ScaleStatus !

message ScaleSpec
1 replicas int32

message ScaleStatus
1 replicas int32 !
2 selector string
`,
  "autoscaling/v2": `
message ContainerResourceMetricSource
1 name string !
2 target .MetricTarget !
3 container string !

message ContainerResourceMetricStatus
1 name string !
2 current .MetricValueStatus !
3 container string !

message CrossVersionObjectReference
1 kind string !
2 name string !
3 apiVersion string

message ExternalMetricSource
1 metric .MetricIdentifier !
2 target .MetricTarget !

message ExternalMetricStatus
1 metric .MetricIdentifier !
2 current .MetricValueStatus !

message HPAScalingPolicy
1 type string !
2 value int32 !
3 periodSeconds int32 !

message HPAScalingRules
3 stabilizationWindowSeconds int32 *
1 selectPolicy string *
2 policies [].HPAScalingPolicy
4 tolerance Quantity *

message HorizontalPodAutoscaler
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .HorizontalPodAutoscalerSpec !
3 status .HorizontalPodAutoscalerStatus !

message HorizontalPodAutoscalerBehavior
1 scaleUp .HPAScalingRules *
2 scaleDown .HPAScalingRules *

message HorizontalPodAutoscalerCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string
6 observedGeneration int64 *

message HorizontalPodAutoscalerSpec
1 scaleTargetRef .CrossVersionObjectReference !
2 minReplicas int32 *
3 maxReplicas int32 !
4 metrics [].MetricSpec
5 behavior .HorizontalPodAutoscalerBehavior *

message HorizontalPodAutoscalerStatus
1 observedGeneration int64 *
2 lastScaleTime Time *
3 currentReplicas int32
4 desiredReplicas int32 !
5 currentMetrics [].MetricStatus !
6 conditions [].HorizontalPodAutoscalerCondition

message MetricIdentifier
1 name string !
2 selector meta.k8s.io/v1.LabelSelector *

message MetricSpec
1 type string !
2 object .ObjectMetricSource *
3 pods .PodsMetricSource *
4 resource .ResourceMetricSource *
7 containerResource .ContainerResourceMetricSource *
5 external .ExternalMetricSource *

message MetricStatus
1 type string !
2 object .ObjectMetricStatus *
3 pods .PodsMetricStatus *
4 resource .ResourceMetricStatus *
7 containerResource .ContainerResourceMetricStatus *
5 external .ExternalMetricStatus *

message MetricTarget
1 type string !
2 value Quantity *
3 averageValue Quantity *
4 averageUtilization int32 *

message MetricValueStatus
1 value Quantity *
2 averageValue Quantity *
3 averageUtilization int32 *

message ObjectMetricSource
1 describedObject .CrossVersionObjectReference !
2 target .MetricTarget !
3 metric .MetricIdentifier !

message ObjectMetricStatus
1 metric .MetricIdentifier !
2 current .MetricValueStatus !
3 describedObject .CrossVersionObjectReference !

message PodsMetricSource
1 metric .MetricIdentifier !
2 target .MetricTarget !

message PodsMetricStatus
1 metric .MetricIdentifier !
2 current .MetricValueStatus !

message ResourceMetricSource
1 name string !
2 target .MetricTarget !

message ResourceMetricStatus
1 name string !
2 current .MetricValueStatus !
`,
  "autoscaling/v2beta1": `
message ContainerResourceMetricSource
1 name string !
2 targetAverageUtilization int32 *
3 targetAverageValue Quantity *
4 container string !

message ContainerResourceMetricStatus
1 name string !
2 currentAverageUtilization int32 *
3 currentAverageValue Quantity !
4 container string !

message CrossVersionObjectReference
1 kind string !
2 name string !
3 apiVersion string

message ExternalMetricSource
1 metricName string !
2 metricSelector meta.k8s.io/v1.LabelSelector *
3 targetValue Quantity *
4 targetAverageValue Quantity *

message ExternalMetricStatus
1 metricName string !
2 metricSelector meta.k8s.io/v1.LabelSelector *
3 currentValue Quantity !
4 currentAverageValue Quantity *

message HorizontalPodAutoscaler
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .HorizontalPodAutoscalerSpec !
3 status .HorizontalPodAutoscalerStatus !

message HorizontalPodAutoscalerCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message HorizontalPodAutoscalerSpec
1 scaleTargetRef .CrossVersionObjectReference !
2 minReplicas int32 *
3 maxReplicas int32 !
4 metrics [].MetricSpec

message HorizontalPodAutoscalerStatus
1 observedGeneration int64 *
2 lastScaleTime Time *
3 currentReplicas int32 !
4 desiredReplicas int32 !
5 currentMetrics [].MetricStatus !
6 conditions [].HorizontalPodAutoscalerCondition !

message MetricSpec
1 type string !
2 object .ObjectMetricSource *
3 pods .PodsMetricSource *
4 resource .ResourceMetricSource *
7 containerResource .ContainerResourceMetricSource *
5 external .ExternalMetricSource *

message MetricStatus
1 type string !
2 object .ObjectMetricStatus *
3 pods .PodsMetricStatus *
4 resource .ResourceMetricStatus *
7 containerResource .ContainerResourceMetricStatus *
5 external .ExternalMetricStatus *

message ObjectMetricSource
1 target .CrossVersionObjectReference !
2 metricName string !
3 targetValue Quantity !
4 selector meta.k8s.io/v1.LabelSelector *
5 averageValue Quantity *

message ObjectMetricStatus
1 target .CrossVersionObjectReference !
2 metricName string !
3 currentValue Quantity !
4 selector meta.k8s.io/v1.LabelSelector *
5 averageValue Quantity *

message PodsMetricSource
1 metricName string !
2 targetAverageValue Quantity !
3 selector meta.k8s.io/v1.LabelSelector *

message PodsMetricStatus
1 metricName string !
2 currentAverageValue Quantity !
3 selector meta.k8s.io/v1.LabelSelector *

message ResourceMetricSource
1 name string !
2 targetAverageUtilization int32 *
3 targetAverageValue Quantity *

message ResourceMetricStatus
1 name string !
2 currentAverageUtilization int32 *
3 currentAverageValue Quantity !
`,
  "autoscaling/v2beta2": `
message ContainerResourceMetricSource
1 name string !
2 target .MetricTarget !
3 container string !

message ContainerResourceMetricStatus
1 name string !
2 current .MetricValueStatus !
3 container string !

message CrossVersionObjectReference
1 kind string !
2 name string !
3 apiVersion string

message ExternalMetricSource
1 metric .MetricIdentifier !
2 target .MetricTarget !

message ExternalMetricStatus
1 metric .MetricIdentifier !
2 current .MetricValueStatus !

message HPAScalingPolicy
1 type string !
2 value int32 !
3 periodSeconds int32 !

message HPAScalingRules
3 stabilizationWindowSeconds int32 *
1 selectPolicy string *
2 policies [].HPAScalingPolicy

message HorizontalPodAutoscaler
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .HorizontalPodAutoscalerSpec !
3 status .HorizontalPodAutoscalerStatus !

message HorizontalPodAutoscalerBehavior
1 scaleUp .HPAScalingRules *
2 scaleDown .HPAScalingRules *

message HorizontalPodAutoscalerCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message HorizontalPodAutoscalerSpec
1 scaleTargetRef .CrossVersionObjectReference !
2 minReplicas int32 *
3 maxReplicas int32 !
4 metrics [].MetricSpec
5 behavior .HorizontalPodAutoscalerBehavior *

message HorizontalPodAutoscalerStatus
1 observedGeneration int64 *
2 lastScaleTime Time *
3 currentReplicas int32 !
4 desiredReplicas int32 !
5 currentMetrics [].MetricStatus !
6 conditions [].HorizontalPodAutoscalerCondition !

message MetricIdentifier
1 name string !
2 selector meta.k8s.io/v1.LabelSelector *

message MetricSpec
1 type string !
2 object .ObjectMetricSource *
3 pods .PodsMetricSource *
4 resource .ResourceMetricSource *
7 containerResource .ContainerResourceMetricSource *
5 external .ExternalMetricSource *

message MetricStatus
1 type string !
2 object .ObjectMetricStatus *
3 pods .PodsMetricStatus *
4 resource .ResourceMetricStatus *
7 containerResource .ContainerResourceMetricStatus *
5 external .ExternalMetricStatus *

message MetricTarget
1 type string !
2 value Quantity *
3 averageValue Quantity *
4 averageUtilization int32 *

message MetricValueStatus
1 value Quantity *
2 averageValue Quantity *
3 averageUtilization int32 *

message ObjectMetricSource
1 describedObject .CrossVersionObjectReference !
2 target .MetricTarget !
3 metric .MetricIdentifier !

message ObjectMetricStatus
1 metric .MetricIdentifier !
2 current .MetricValueStatus !
3 describedObject .CrossVersionObjectReference !

message PodsMetricSource
1 metric .MetricIdentifier !
2 target .MetricTarget !

message PodsMetricStatus
1 metric .MetricIdentifier !
2 current .MetricValueStatus !

message ResourceMetricSource
1 name string !
2 target .MetricTarget !

message ResourceMetricStatus
1 name string !
2 current .MetricValueStatus !
`,
  "batch/v1": `
message CronJob
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CronJobSpec !
3 status .CronJobStatus !

message CronJobSpec
1 schedule string !
8 timeZone string *
2 startingDeadlineSeconds int64 *
3 concurrencyPolicy string
4 suspend bool *
5 jobTemplate .JobTemplateSpec !
6 successfulJobsHistoryLimit int32 *
7 failedJobsHistoryLimit int32 *

message CronJobStatus
1 active []v1.ObjectReference
4 lastScheduleTime Time *
5 lastSuccessfulTime Time *

message Job
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .JobSpec !
3 status .JobStatus !

message JobCondition
1 type string !
2 status string !
3 lastProbeTime Time !
4 lastTransitionTime Time !
5 reason string
6 message string

message JobSchedulingConfiguration
1 schedulingPolicy scheduling.k8s.io/v1.WorkloadPodGroupSchedulingPolicy *
2 schedulingConstraints scheduling.k8s.io/v1.WorkloadPodGroupSchedulingConstraints *
3 disruptionMode scheduling.k8s.io/v1.WorkloadPodGroupDisruptionMode *
4 resourceClaims []scheduling.k8s.io/v1.WorkloadPodGroupResourceClaim

message JobSpec
1 parallelism int32 *
2 completions int32 *
3 activeDeadlineSeconds int64 *
11 podFailurePolicy .PodFailurePolicy *
16 successPolicy .SuccessPolicy *
7 backoffLimit int32 *
12 backoffLimitPerIndex int32 *
13 maxFailedIndexes int32 *
4 selector meta.k8s.io/v1.LabelSelector *
5 manualSelector bool *
6 template v1.PodTemplateSpec !
8 ttlSecondsAfterFinished int32 *
9 completionMode string *
10 suspend bool *
14 podReplacementPolicy string *
15 managedBy string *
17 scheduling .JobSchedulingConfiguration *

message JobStatus
1 conditions [].JobCondition
2 startTime Time *
3 completionTime Time *
4 active int32
5 succeeded int32
6 failed int32
11 terminating int32 *
7 completedIndexes string
10 failedIndexes string *
8 uncountedTerminatedPods .UncountedTerminatedPods *
9 ready int32 *

message JobTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .JobSpec !

message PodFailurePolicy
1 rules [].PodFailurePolicyRule !

message PodFailurePolicyOnExitCodesRequirement
1 containerName string *
2 operator string !
3 values []int32 !

message PodFailurePolicyOnPodConditionsPattern
1 type string !
2 status string !

message PodFailurePolicyRule
1 action string !
2 onExitCodes .PodFailurePolicyOnExitCodesRequirement *
3 onPodConditions [].PodFailurePolicyOnPodConditionsPattern
4 name string *

message SuccessPolicy
1 rules [].SuccessPolicyRule !

message SuccessPolicyRule
1 succeededIndexes string *
2 succeededCount int32 *

message UncountedTerminatedPods
1 succeeded []string
2 failed []string
`,
  "batch/v1beta1": `
message CronJob
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CronJobSpec !
3 status .CronJobStatus !

message CronJobSpec
1 schedule string !
8 timeZone string *
2 startingDeadlineSeconds int64 *
3 concurrencyPolicy string
4 suspend bool *
5 jobTemplate .JobTemplateSpec !
6 successfulJobsHistoryLimit int32 *
7 failedJobsHistoryLimit int32 *

message CronJobStatus
1 active []v1.ObjectReference
4 lastScheduleTime Time *
5 lastSuccessfulTime Time *

message JobTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 template .JobTemplateSpec !

message JobTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec batch/v1.JobSpec !
`,
  "batch/v2alpha1": `
message CronJob
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CronJobSpec !
3 status .CronJobStatus !

message CronJobSpec
1 schedule string !
2 startingDeadlineSeconds int64 *
3 concurrencyPolicy string
4 suspend bool *
5 jobTemplate .JobTemplateSpec !
6 successfulJobsHistoryLimit int32 *
7 failedJobsHistoryLimit int32 *

message CronJobStatus
1 active []v1.ObjectReference
4 lastScheduleTime Time *

message JobTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 template .JobTemplateSpec !

message JobTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec batch/v1.JobSpec !
`,
  "certificates.k8s.io/v1": `
message CertificateSigningRequest
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CertificateSigningRequestSpec !
3 status .CertificateSigningRequestStatus !

message CertificateSigningRequestCondition
1 type string !
6 status string !
2 reason string
3 message string
4 lastUpdateTime Time !
5 lastTransitionTime Time !

message CertificateSigningRequestSpec
1 request bytes !
7 signerName string !
8 expirationSeconds int32 *
5 usages []string
2 username string
3 uid string
4 groups []string
6 extra map[[]string]

message CertificateSigningRequestStatus
1 conditions [].CertificateSigningRequestCondition
2 certificate bytes

message ClusterTrustBundle
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ClusterTrustBundleSpec !

message ClusterTrustBundleSpec
1 signerName string
2 trustBundle string !

message PodCertificateRequest
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodCertificateRequestSpec !
3 status .PodCertificateRequestStatus !

message PodCertificateRequestSpec
1 signerName string !
2 podName string !
3 podUID string !
4 serviceAccountName string !
5 serviceAccountUID string !
6 nodeName string !
7 nodeUID string !
8 maxExpirationSeconds int32 *
12 stubPKCS10Request bytes !
11 unverifiedUserAnnotations map[string]

message PodCertificateRequestStatus
1 conditions []meta.k8s.io/v1.Condition
2 certificateChain string
4 notBefore Time *
5 beginRefreshAt Time *
6 notAfter Time *
`,
  "certificates.k8s.io/v1alpha1": `
message ClusterTrustBundle
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ClusterTrustBundleSpec !

message ClusterTrustBundleSpec
1 signerName string
2 trustBundle string !

message PodCertificateRequest
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodCertificateRequestSpec !
3 status .PodCertificateRequestStatus !

message PodCertificateRequestSpec
1 signerName string !
2 podName string !
3 podUID string !
4 serviceAccountName string !
5 serviceAccountUID string !
6 nodeName string !
7 nodeUID string !
8 maxExpirationSeconds int32 *
9 pkixPublicKey bytes !
10 proofOfPossession bytes !

message PodCertificateRequestStatus
1 conditions []meta.k8s.io/v1.Condition
2 certificateChain string
4 notBefore Time *
5 beginRefreshAt Time *
6 notAfter Time *
`,
  "certificates.k8s.io/v1beta1": `
message CertificateSigningRequest
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CertificateSigningRequestSpec !
3 status .CertificateSigningRequestStatus !

message CertificateSigningRequestCondition
1 type string !
6 status string *
2 reason string
3 message string
4 lastUpdateTime Time !
5 lastTransitionTime Time *

message CertificateSigningRequestSpec
1 request bytes !
7 signerName string *
8 expirationSeconds int32 *
5 usages []string
2 username string
3 uid string
4 groups []string
6 extra map[[]string]

message CertificateSigningRequestStatus
1 conditions [].CertificateSigningRequestCondition
2 certificate bytes

message ClusterTrustBundle
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ClusterTrustBundleSpec !

message ClusterTrustBundleSpec
1 signerName string
2 trustBundle string !

message PodCertificateRequest
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodCertificateRequestSpec !
3 status .PodCertificateRequestStatus !

message PodCertificateRequestSpec
1 signerName string !
2 podName string !
3 podUID string !
4 serviceAccountName string !
5 serviceAccountUID string !
6 nodeName string !
7 nodeUID string !
8 maxExpirationSeconds int32 *
9 pkixPublicKey bytes !
10 proofOfPossession bytes !
12 stubPKCS10Request bytes *
11 unverifiedUserAnnotations map[string]

message PodCertificateRequestStatus
1 conditions []meta.k8s.io/v1.Condition
2 certificateChain string
4 notBefore Time *
5 beginRefreshAt Time *
6 notAfter Time *
`,
  "coordination.k8s.io/v1": `
message Lease
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .LeaseSpec !

message LeaseSpec
1 holderIdentity string *
2 leaseDurationSeconds int32 *
3 acquireTime MicroTime *
4 renewTime MicroTime *
5 leaseTransitions int32 *
6 strategy string *
7 preferredHolder string *
`,
  "coordination.k8s.io/v1alpha1": `
message LeaseCandidate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .LeaseCandidateSpec !

message LeaseCandidateSpec
1 leaseName string !
2 pingTime MicroTime *
3 renewTime MicroTime *
4 binaryVersion string
5 emulationVersion string
6 preferredStrategies []string
`,
  "coordination.k8s.io/v1alpha2": `
message LeaseCandidate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .LeaseCandidateSpec !

message LeaseCandidateSpec
1 leaseName string !
2 pingTime MicroTime *
3 renewTime MicroTime *
4 binaryVersion string !
5 emulationVersion string
6 strategy string
`,
  "coordination.k8s.io/v1beta1": `
message Lease
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .LeaseSpec !

message LeaseCandidate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .LeaseCandidateSpec !

message LeaseCandidateSpec
1 leaseName string !
2 pingTime MicroTime *
3 renewTime MicroTime *
4 binaryVersion string !
5 emulationVersion string
6 strategy string

message LeaseSpec
1 holderIdentity string *
2 leaseDurationSeconds int32 *
3 acquireTime MicroTime *
4 renewTime MicroTime *
5 leaseTransitions int32 *
6 strategy string *
7 preferredHolder string *
`,
  v1: `
message AWSElasticBlockStoreVolumeSource
1 volumeID string !
2 fsType string
3 partition int32
4 readOnly bool

message Affinity
1 nodeAffinity .NodeAffinity *
2 podAffinity .PodAffinity *
3 podAntiAffinity .PodAntiAffinity *

message AppArmorProfile
1 type string !
2 localhostProfile string *

message AttachedVolume
1 name string !
2 devicePath string !

message AvoidPods
1 preferAvoidPods [].PreferAvoidPodsEntry

message AzureDiskVolumeSource
1 diskName string !
2 diskURI string !
3 cachingMode string *
4 fsType string *
5 readOnly bool *
6 kind string *

message AzureFilePersistentVolumeSource
1 secretName string !
2 shareName string !
3 readOnly bool
4 secretNamespace string * !

message AzureFileVolumeSource
1 secretName string !
2 shareName string !
3 readOnly bool

message Binding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 target .ObjectReference !

message CSIPersistentVolumeSource
1 driver string !
2 volumeHandle string !
3 readOnly bool
4 fsType string
5 volumeAttributes map[string]
6 controllerPublishSecretRef .SecretReference *
7 nodeStageSecretRef .SecretReference *
8 nodePublishSecretRef .SecretReference *
9 controllerExpandSecretRef .SecretReference *
10 nodeExpandSecretRef .SecretReference *

message CSIVolumeSource
1 driver string !
2 readOnly bool *
3 fsType string *
4 volumeAttributes map[string]
5 nodePublishSecretRef .LocalObjectReference *

message Capabilities
1 add []string
2 drop []string

message CephFSPersistentVolumeSource
1 monitors []string !
2 path string
3 user string
4 secretFile string
5 secretRef .SecretReference *
6 readOnly bool

message CephFSVolumeSource
1 monitors []string !
2 path string
3 user string
4 secretFile string
5 secretRef .LocalObjectReference *
6 readOnly bool

message CgroupOptions
1 mountMode string *

message CinderPersistentVolumeSource
1 volumeID string !
2 fsType string
3 readOnly bool
4 secretRef .SecretReference *

message CinderVolumeSource
1 volumeID string !
2 fsType string
3 readOnly bool
4 secretRef .LocalObjectReference *

message ClaimSource
1 resourceClaimName string *
2 resourceClaimTemplateName string *

message ClientIPConfig
1 timeoutSeconds int32 *

message ClusterTrustBundleProjection
1 name string *
2 signerName string *
3 labelSelector meta.k8s.io/v1.LabelSelector *
5 optional bool *
4 path string !
6 user int64 *

message ComponentCondition
1 type string !
2 status string !
3 message string
4 error string

message ComponentStatus
1 metadata meta.k8s.io/v1.ObjectMeta !
2 conditions [].ComponentCondition

message ConfigMap
1 metadata meta.k8s.io/v1.ObjectMeta !
4 immutable bool *
2 data map[string]
3 binaryData map[bytes]

message ConfigMapEnvSource
1 - .LocalObjectReference inline
2 optional bool *

message ConfigMapKeySelector
1 - .LocalObjectReference inline
2 key string !
3 optional bool *

message ConfigMapNodeConfigSource
1 namespace string !
2 name string !
3 uid string
4 resourceVersion string
5 kubeletConfigKey string !

message ConfigMapProjection
1 - .LocalObjectReference inline
2 items [].KeyToPath
4 optional bool *

message ConfigMapVolumeSource
1 - .LocalObjectReference inline
2 items [].KeyToPath
3 defaultMode int32 *
4 optional bool *
5 defaultUser int64 *

message Container
1 name string !
2 image string
3 command []string
4 args []string
5 workingDir string
6 ports [].ContainerPort
19 envFrom [].EnvFromSource
7 env [].EnvVar
8 resources .ResourceRequirements !
23 resizePolicy [].ContainerResizePolicy
24 restartPolicy string *
25 restartPolicyRules [].ContainerRestartRule
9 volumeMounts [].VolumeMount
21 volumeDevices [].VolumeDevice
10 livenessProbe .Probe *
11 readinessProbe .Probe *
22 startupProbe .Probe *
12 lifecycle .Lifecycle *
13 terminationMessagePath string
20 terminationMessagePolicy string
14 imagePullPolicy string
15 securityContext .SecurityContext *
26 hostCgroupNamespace bool *
16 stdin bool
17 stdinOnce bool
18 tty bool

message ContainerExtendedResourceRequest
1 containerName string !
2 resourceName string !
3 requestName string !

message ContainerImage
1 names []string !
2 sizeBytes int64

message ContainerPort
1 name string
2 hostPort int32
3 containerPort int32 !
4 protocol string
5 hostIP string

message ContainerResizePolicy
1 resourceName string !
2 restartPolicy string !

message ContainerRestartRule
1 action string
2 exitCodes .ContainerRestartRuleOnExitCodes *

message ContainerRestartRuleOnExitCodes
1 operator string
2 values []int32

message ContainerState
1 waiting .ContainerStateWaiting *
2 running .ContainerStateRunning *
3 terminated .ContainerStateTerminated *

message ContainerStateRunning
1 startedAt Time !

message ContainerStateTerminated
1 exitCode int32 !
2 signal int32
3 reason string
4 message string
5 startedAt Time !
6 finishedAt Time !
7 containerID string

message ContainerStateWaiting
1 reason string
2 message string

message ContainerStatus
1 name string !
2 state .ContainerState !
3 lastState .ContainerState !
4 ready bool !
5 restartCount int32 !
6 image string !
7 imageID string !
8 containerID string
9 started bool *
10 allocatedResources map[Quantity]
11 resources .ResourceRequirements *
12 volumeMounts [].VolumeMountStatus
13 user .ContainerUser *
14 allocatedResourcesStatus [].ResourceStatus
15 stopSignal string *

message ContainerUser
1 linux .LinuxContainerUser *

message DaemonEndpoint
1 Port int32 !

message DownwardAPIProjection
1 items [].DownwardAPIVolumeFile

message DownwardAPIVolumeFile
1 path string !
2 fieldRef .ObjectFieldSelector *
3 resourceFieldRef .ResourceFieldSelector *
4 mode int32 *
5 user int64 *

message DownwardAPIVolumeSource
1 items [].DownwardAPIVolumeFile
2 defaultMode int32 *
3 defaultUser int64 *

message EmptyDirVolumeSource
1 medium string
2 sizeLimit Quantity *
3 mode int32 *

message EndpointAddress
1 ip string !
3 hostname string
4 nodeName string *
2 targetRef .ObjectReference *

message EndpointPort
1 name string
2 port int32 !
3 protocol string
4 appProtocol string *

message EndpointSubset
1 addresses [].EndpointAddress
2 notReadyAddresses [].EndpointAddress
3 ports [].EndpointPort

message Endpoints
1 metadata meta.k8s.io/v1.ObjectMeta !
2 subsets [].EndpointSubset

message EnvFromSource
1 prefix string
2 configMapRef .ConfigMapEnvSource *
3 secretRef .SecretEnvSource *

message EnvVar
1 name string !
2 value string
3 valueFrom .EnvVarSource *

message EnvVarSource
1 fieldRef .ObjectFieldSelector *
2 resourceFieldRef .ResourceFieldSelector *
3 configMapKeyRef .ConfigMapKeySelector *
4 secretKeyRef .SecretKeySelector *
5 fileKeyRef .FileKeySelector *

message EphemeralContainer
1 - .EphemeralContainerCommon inline
2 targetContainerName string

message EphemeralContainerCommon
1 name string !
2 image string
3 command []string
4 args []string
5 workingDir string
6 ports [].ContainerPort
19 envFrom [].EnvFromSource
7 env [].EnvVar
8 resources .ResourceRequirements !
23 resizePolicy [].ContainerResizePolicy
24 restartPolicy string *
25 restartPolicyRules [].ContainerRestartRule
9 volumeMounts [].VolumeMount
21 volumeDevices [].VolumeDevice
10 livenessProbe .Probe *
11 readinessProbe .Probe *
22 startupProbe .Probe *
12 lifecycle .Lifecycle *
13 terminationMessagePath string
20 terminationMessagePolicy string
14 imagePullPolicy string
15 securityContext .SecurityContext *
26 hostCgroupNamespace bool *
16 stdin bool
17 stdinOnce bool
18 tty bool

message EphemeralContainers
1 metadata meta.k8s.io/v1.ObjectMeta !
2 ephemeralContainers [].EphemeralContainer !

message EphemeralVolumeSource
1 volumeClaimTemplate .PersistentVolumeClaimTemplate *
2 readOnly bool

message Event
1 metadata meta.k8s.io/v1.ObjectMeta !
2 involvedObject .ObjectReference !
3 reason string
4 message string
5 source .EventSource !
6 firstTimestamp Time !
7 lastTimestamp Time !
8 count int32
9 type string
10 eventTime MicroTime !
11 series .EventSeries *
12 action string
13 related .ObjectReference *
14 reportingComponent string !
15 reportingInstance string !

message EventSeries
1 count int32
2 lastObservedTime MicroTime !
3 state string

message EventSource
1 component string
2 host string

message EvictionResponder
1 name string !
2 priority int32 * !

message ExecAction
1 command []string

message ExtraNodeAllocatableResource
1 containerName string !
2 requests map[Quantity]
3 limits map[Quantity]

message FCVolumeSource
1 targetWWNs []string
2 lun int32 *
3 fsType string
4 readOnly bool
5 wwids []string

message FileKeySelector
1 volumeName string !
2 path string !
3 key string !
4 optional bool *

message FlexPersistentVolumeSource
1 driver string !
2 fsType string
3 secretRef .SecretReference *
4 readOnly bool
5 options map[string]

message FlexVolumeSource
1 driver string !
2 fsType string
3 secretRef .LocalObjectReference *
4 readOnly bool
5 options map[string]

message FlockerVolumeSource
1 datasetName string
2 datasetUUID string

message GCEPersistentDiskVolumeSource
1 pdName string !
2 fsType string
3 partition int32
4 readOnly bool

message GRPCAction
1 port int32 !
2 service string * !
3 mode string *

message GitRepoVolumeSource
1 repository string !
2 revision string
3 directory string

message GlusterfsPersistentVolumeSource
1 endpoints string !
2 path string !
3 readOnly bool
4 endpointsNamespace string *

message GlusterfsVolumeSource
1 endpoints string !
2 path string !
3 readOnly bool

message HTTPGetAction
1 path string
2 port IntOrString !
3 host string
4 scheme string
5 httpHeaders [].HTTPHeader
6 protocol string *

message HTTPHeader
1 name string !
2 value string !

message Handler
1 exec .ExecAction *
2 httpGet .HTTPGetAction *
3 tcpSocket .TCPSocketAction *

message HostAlias
1 ip string !
2 hostnames []string

message HostIP
1 ip string !

message HostPathVolumeSource
1 path string !
2 type string *

message ISCSIPersistentVolumeSource
1 targetPortal string !
2 iqn string !
3 lun int32 !
4 iscsiInterface string
5 fsType string
6 readOnly bool
7 portals []string
8 chapAuthDiscovery bool
11 chapAuthSession bool
10 secretRef .SecretReference *
12 initiatorName string *

message ISCSIVolumeSource
1 targetPortal string !
2 iqn string !
3 lun int32 !
4 iscsiInterface string
5 fsType string
6 readOnly bool
7 portals []string
8 chapAuthDiscovery bool
11 chapAuthSession bool
10 secretRef .LocalObjectReference *
12 initiatorName string *

message ImageVolumeSource
1 reference string
2 pullPolicy string

message ImageVolumeStatus
1 imageRef string

message KeyToPath
1 key string !
2 path string !
3 mode int32 *
4 user int64 *

message Lifecycle
1 postStart .LifecycleHandler *
2 preStop .LifecycleHandler *
3 stopSignal string *

message LifecycleHandler
1 exec .ExecAction *
2 httpGet .HTTPGetAction *
3 tcpSocket .TCPSocketAction *
4 sleep .SleepAction *

message LimitRange
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .LimitRangeSpec !

message LimitRangeItem
1 type string !
2 max map[Quantity]
3 min map[Quantity]
4 default map[Quantity]
5 defaultRequest map[Quantity]
6 maxLimitRequestRatio map[Quantity]

message LimitRangeSpec
1 limits [].LimitRangeItem !

message LinuxContainerUser
1 uid int64 !
2 gid int64 !
3 supplementalGroups []int64

message LoadBalancerIngress
1 ip string
2 hostname string
3 ipMode string *
4 ports [].PortStatus

message LoadBalancerStatus
1 ingress [].LoadBalancerIngress

message LocalObjectReference
1 name string

message LocalVolumeSource
1 path string !
2 fsType string *

message ModifyVolumeStatus
1 targetVolumeAttributesClassName string
2 status string !

message NFSVolumeSource
1 server string !
2 path string !
3 readOnly bool

message Namespace
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .NamespaceSpec !
3 status .NamespaceStatus !

message NamespaceCondition
1 type string !
2 status string !
4 lastTransitionTime Time !
5 reason string
6 message string

message NamespaceSpec
1 finalizers []string

message NamespaceStatus
1 phase string
2 conditions [].NamespaceCondition

message Node
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .NodeSpec !
3 status .NodeStatus !

message NodeAddress
1 type string !
2 address string !

message NodeAffinity
1 requiredDuringSchedulingIgnoredDuringExecution .NodeSelector *
2 preferredDuringSchedulingIgnoredDuringExecution [].PreferredSchedulingTerm

message NodeAllocatableMappedResources
1 name string !
2 quantity Quantity * !

message NodeAllocatableOverheadResources
1 name string !
2 perPod Quantity *
3 perContainer Quantity *

message NodeAllocatableResourceClaimStatus
1 resourceClaimName string !
2 containers []string
4 mapping [].NodeAllocatableMappedResources
5 overhead [].NodeAllocatableOverheadResources
3 resources map[Quantity] *

message NodeCondition
1 type string !
2 status string !
3 lastHeartbeatTime Time !
4 lastTransitionTime Time !
5 reason string
6 message string

message NodeConfigSource
2 configMap .ConfigMapNodeConfigSource *

message NodeConfigStatus
1 assigned .NodeConfigSource *
2 active .NodeConfigSource *
3 lastKnownGood .NodeConfigSource *
4 error string

message NodeDaemonEndpoints
1 kubeletEndpoint .DaemonEndpoint !

message NodeFeatures
1 supplementalGroupsPolicy bool *

message NodePodPreemptionPolicy
1 disableResizePreemption []string

message NodeProxyOptions
1 path string

message NodeResources
1 - map[Quantity] inline

message NodeRuntimeHandler
1 name string !
2 features .NodeRuntimeHandlerFeatures *

message NodeRuntimeHandlerFeatures
1 recursiveReadOnlyMounts bool *
2 userNamespaces bool *
3 cgroupNamespaces bool *

message NodeSelector
1 nodeSelectorTerms [].NodeSelectorTerm !

message NodeSelectorRequirement
1 key string !
2 operator string !
3 values []string

message NodeSelectorTerm
1 matchExpressions [].NodeSelectorRequirement
2 matchFields [].NodeSelectorRequirement

message NodeSpec
1 podCIDR string
7 podCIDRs []string
3 providerID string
4 unschedulable bool
5 taints [].Taint
6 configSource .NodeConfigSource *
2 externalID string
8 podPreemptionPolicy .NodePodPreemptionPolicy *

message NodeStatus
1 capacity map[Quantity]
2 allocatable map[Quantity]
3 phase string
4 conditions [].NodeCondition
5 addresses [].NodeAddress
6 daemonEndpoints .NodeDaemonEndpoints !
7 nodeInfo .NodeSystemInfo !
8 images [].ContainerImage
9 volumesInUse []string
10 volumesAttached [].AttachedVolume
11 config .NodeConfigStatus *
12 runtimeHandlers [].NodeRuntimeHandler
13 features .NodeFeatures *
14 declaredFeatures []string

message NodeSwapStatus
1 capacity int64 *

message NodeSystemInfo
1 machineID string !
2 systemUUID string !
3 bootID string !
4 kernelVersion string !
5 osImage string !
6 containerRuntimeVersion string !
7 kubeletVersion string !
8 kubeProxyVersion string !
9 operatingSystem string !
10 architecture string !
11 swap .NodeSwapStatus *
12 runningInUserNamespace bool *

message ObjectFieldSelector
1 apiVersion string
2 fieldPath string !

message ObjectReference
1 kind string
2 namespace string
3 name string
4 uid string
5 apiVersion string
6 resourceVersion string
7 fieldPath string

message PersistentVolume
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PersistentVolumeSpec !
3 status .PersistentVolumeStatus !

message PersistentVolumeClaim
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PersistentVolumeClaimSpec !
3 status .PersistentVolumeClaimStatus !

message PersistentVolumeClaimCondition
1 type string !
2 status string !
3 lastProbeTime Time !
4 lastTransitionTime Time !
5 reason string
6 message string

message PersistentVolumeClaimSpec
1 accessModes []string
4 selector meta.k8s.io/v1.LabelSelector *
2 resources .VolumeResourceRequirements !
3 volumeName string
5 storageClassName string *
6 volumeMode string *
7 dataSource .TypedLocalObjectReference *
8 dataSourceRef .TypedObjectReference *
9 volumeAttributesClassName string *

message PersistentVolumeClaimStatus
1 phase string
2 accessModes []string
3 capacity map[Quantity]
4 conditions [].PersistentVolumeClaimCondition
5 allocatedResources map[Quantity]
7 allocatedResourceStatuses map[string]
8 currentVolumeAttributesClassName string *
9 modifyVolumeStatus .ModifyVolumeStatus *
10 healthStatus .VolumeHealthStatus *
6 resizeStatus string *

message PersistentVolumeClaimTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PersistentVolumeClaimSpec !

message PersistentVolumeClaimVolumeSource
1 claimName string !
2 readOnly bool

message PersistentVolumeSource
1 gcePersistentDisk .GCEPersistentDiskVolumeSource *
2 awsElasticBlockStore .AWSElasticBlockStoreVolumeSource *
3 hostPath .HostPathVolumeSource *
4 glusterfs .GlusterfsPersistentVolumeSource *
5 nfs .NFSVolumeSource *
6 rbd .RBDPersistentVolumeSource *
7 iscsi .ISCSIPersistentVolumeSource *
8 cinder .CinderPersistentVolumeSource *
9 cephfs .CephFSPersistentVolumeSource *
10 fc .FCVolumeSource *
11 flocker .FlockerVolumeSource *
12 flexVolume .FlexPersistentVolumeSource *
13 azureFile .AzureFilePersistentVolumeSource *
14 vsphereVolume .VsphereVirtualDiskVolumeSource *
15 quobyte .QuobyteVolumeSource *
16 azureDisk .AzureDiskVolumeSource *
17 photonPersistentDisk .PhotonPersistentDiskVolumeSource *
18 portworxVolume .PortworxVolumeSource *
19 scaleIO .ScaleIOPersistentVolumeSource *
20 local .LocalVolumeSource *
21 storageos .StorageOSPersistentVolumeSource *
22 csi .CSIPersistentVolumeSource *

message PersistentVolumeSpec
1 capacity map[Quantity]
2 - .PersistentVolumeSource inline
3 accessModes []string
4 claimRef .ObjectReference *
5 persistentVolumeReclaimPolicy string
6 storageClassName string
7 mountOptions []string
8 volumeMode string *
9 nodeAffinity .VolumeNodeAffinity *
10 volumeAttributesClassName string *

message PersistentVolumeStatus
1 phase string
2 message string
3 reason string
4 lastPhaseTransitionTime Time *

message PhotonPersistentDiskVolumeSource
1 pdID string !
2 fsType string

message Pod
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodSpec !
3 status .PodStatus !

message PodAffinity
1 requiredDuringSchedulingIgnoredDuringExecution [].PodAffinityTerm
2 preferredDuringSchedulingIgnoredDuringExecution [].WeightedPodAffinityTerm

message PodAffinityTerm
1 labelSelector meta.k8s.io/v1.LabelSelector *
2 namespaces []string
3 topologyKey string !
4 namespaceSelector meta.k8s.io/v1.LabelSelector *
5 matchLabelKeys []string
6 mismatchLabelKeys []string

message PodAntiAffinity
1 requiredDuringSchedulingIgnoredDuringExecution [].PodAffinityTerm
2 preferredDuringSchedulingIgnoredDuringExecution [].WeightedPodAffinityTerm

message PodAttachOptions
1 stdin bool
2 stdout bool
3 stderr bool
4 tty bool
5 container string

message PodCertificateProjection
1 signerName string
2 keyType string
3 maxExpirationSeconds int32 *
4 credentialBundlePath string
5 keyPath string
6 certificateChainPath string
7 userAnnotations map[string]
8 user int64 *

message PodCondition
1 type string !
7 observedGeneration int64
2 status string !
3 lastProbeTime Time !
4 lastTransitionTime Time !
5 reason string
6 message string

message PodDNSConfig
1 nameservers []string
2 searches []string
3 options [].PodDNSConfigOption

message PodDNSConfigOption
1 name string
2 value string *

message PodExecOptions
1 stdin bool
2 stdout bool
3 stderr bool
4 tty bool
5 container string
6 command []string !

message PodExtendedResourceClaimStatus
1 requestMappings [].ContainerExtendedResourceRequest !
2 resourceClaimName string !

message PodIP
1 ip string !

message PodLogOptions
1 container string
2 follow bool
3 previous bool
4 sinceSeconds int64 *
5 sinceTime Time *
6 timestamps bool
7 tailLines int64 *
8 limitBytes int64 *
9 insecureSkipTLSVerifyBackend bool
10 stream string *

message PodOS
1 name string !

message PodPortForwardOptions
1 ports []int32

message PodProxyOptions
1 path string

message PodReadinessGate
1 conditionType string !

message PodResourceClaim
1 name string !
3 resourceClaimName string *
4 resourceClaimTemplateName string *
2 source .ClaimSource *

message PodResourceClaimStatus
1 name string !
2 resourceClaimName string *

message PodSchedulingGate
1 name string !

message PodSchedulingGroup
1 podGroupName string *

message PodSecurityContext
1 seLinuxOptions .SELinuxOptions *
8 windowsOptions .WindowsSecurityContextOptions *
2 runAsUser int64 *
6 runAsGroup int64 *
3 runAsNonRoot bool *
4 supplementalGroups []int64
12 supplementalGroupsPolicy string *
5 fsGroup int64 *
7 sysctls [].Sysctl
9 fsGroupChangePolicy string *
10 seccompProfile .SeccompProfile *
11 appArmorProfile .AppArmorProfile *
13 seLinuxChangePolicy string *

message PodSignature
1 podController meta.k8s.io/v1.OwnerReference *

message PodSpec
1 volumes [].Volume
20 initContainers [].Container
2 containers [].Container !
34 ephemeralContainers [].EphemeralContainer
3 restartPolicy string
4 terminationGracePeriodSeconds int64 *
5 activeDeadlineSeconds int64 *
6 dnsPolicy string
7 nodeSelector map[string]
8 serviceAccountName string
9 serviceAccount string
21 automountServiceAccountToken bool *
10 nodeName string
11 hostNetwork bool
12 hostPID bool
13 hostIPC bool
27 shareProcessNamespace bool *
14 securityContext .PodSecurityContext *
15 imagePullSecrets [].LocalObjectReference
16 hostname string
17 subdomain string
18 affinity .Affinity *
19 schedulerName string
22 tolerations [].Toleration
23 hostAliases [].HostAlias
24 priorityClassName string
25 priority int32 *
26 dnsConfig .PodDNSConfig *
28 readinessGates [].PodReadinessGate
29 runtimeClassName string *
30 enableServiceLinks bool *
31 preemptionPolicy string *
32 overhead map[Quantity]
33 topologySpreadConstraints [].TopologySpreadConstraint
35 setHostnameAsFQDN bool *
36 os .PodOS *
37 hostUsers bool *
38 schedulingGates [].PodSchedulingGate
39 resourceClaims [].PodResourceClaim
40 resources .ResourceRequirements *
41 hostnameOverride string *
43 schedulingGroup .PodSchedulingGroup *
44 evictionResponders [].EvictionResponder
45 podNetwork string *
42 workloadRef .WorkloadReference *

message PodStatus
17 observedGeneration int64
1 phase string
2 conditions [].PodCondition
3 message string
4 reason string
11 nominatedNodeName string
5 hostIP string
16 hostIPs [].HostIP
6 podIP string
12 podIPs [].PodIP
7 startTime Time *
10 initContainerStatuses [].ContainerStatus
8 containerStatuses [].ContainerStatus
9 qosClass string
13 ephemeralContainerStatuses [].ContainerStatus
14 resize string
15 resourceClaimStatuses [].PodResourceClaimStatus
18 extendedResourceClaimStatus .PodExtendedResourceClaimStatus *
19 allocatedResources map[Quantity]
20 resources .ResourceRequirements *
24 extraNodeAllocatableResources [].ExtraNodeAllocatableResource
23 volumeStatuses [].PodVolumeStatus
21 nodeAllocatableResourceClaimStatuses [].NodeAllocatableResourceClaimStatus
22 volumeHealth [].PodVolumeHealth

message PodStatusResult
1 metadata meta.k8s.io/v1.ObjectMeta !
2 status .PodStatus !

message PodTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 template .PodTemplateSpec !

message PodTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodSpec !

message PodVolumeHealth
1 name string !
2 healthConditions [].VolumeHealthCondition
3 lastTransitionTime Time !

message PodVolumeStatus
1 name string !
2 healthStatus .VolumeHealthStatus *
3 hostPhase string

message PortStatus
1 port int32 !
2 protocol string !
3 error string *

message PortworxVolumeSource
1 volumeID string !
2 fsType string
3 readOnly bool

message Preconditions
1 uid string *

message PreferAvoidPodsEntry
1 podSignature .PodSignature !
2 evictionTime Time !
3 reason string
4 message string

message PreferredSchedulingTerm
1 weight int32 !
2 preference .NodeSelectorTerm !

message Probe
1 - .ProbeHandler inline
2 initialDelaySeconds int32
3 timeoutSeconds int32
4 periodSeconds int32
5 successThreshold int32
6 failureThreshold int32
7 terminationGracePeriodSeconds int64 *

message ProbeHandler
1 exec .ExecAction *
2 httpGet .HTTPGetAction *
3 tcpSocket .TCPSocketAction *
4 grpc .GRPCAction *

message ProjectedVolumeSource
1 sources [].VolumeProjection !
2 defaultMode int32 *
3 defaultUser int64 *

message QuobyteVolumeSource
1 registry string !
2 volume string !
3 readOnly bool
4 user string
5 group string
6 tenant string

message RBDPersistentVolumeSource
1 monitors []string !
2 image string !
3 fsType string
4 pool string
5 user string
6 keyring string
7 secretRef .SecretReference *
8 readOnly bool

message RBDVolumeSource
1 monitors []string !
2 image string !
3 fsType string
4 pool string
5 user string
6 keyring string
7 secretRef .LocalObjectReference *
8 readOnly bool

message RangeAllocation
1 metadata meta.k8s.io/v1.ObjectMeta !
2 range string !
3 data bytes !

message ReplicationController
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ReplicationControllerSpec !
3 status .ReplicationControllerStatus !

message ReplicationControllerCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message ReplicationControllerSpec
1 replicas int32 *
4 minReadySeconds int32
2 selector map[string]
3 template .PodTemplateSpec *

message ReplicationControllerStatus
1 replicas int32 !
2 fullyLabeledReplicas int32
4 readyReplicas int32
5 availableReplicas int32
3 observedGeneration int64
6 conditions [].ReplicationControllerCondition

message ResourceClaim
1 name string !
2 request string

message ResourceFieldSelector
1 containerName string
2 resource string !
3 divisor Quantity !

message ResourceHealth
1 resourceID string !
2 health string
6 message string *

message ResourceQuota
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceQuotaSpec !
3 status .ResourceQuotaStatus !

message ResourceQuotaSpec
1 hard map[Quantity]
2 scopes []string
3 scopeSelector .ScopeSelector *

message ResourceQuotaStatus
1 hard map[Quantity]
2 used map[Quantity]

message ResourceRequirements
1 limits map[Quantity]
2 requests map[Quantity]
3 claims [].ResourceClaim

message ResourceStatus
1 name string !
2 resources [].ResourceHealth

message SELinuxOptions
1 user string
2 role string
3 type string
4 level string

message ScaleIOPersistentVolumeSource
1 gateway string !
2 system string !
3 secretRef .SecretReference * !
4 sslEnabled bool
5 protectionDomain string
6 storagePool string
7 storageMode string
8 volumeName string
9 fsType string
10 readOnly bool

message ScaleIOVolumeSource
1 gateway string !
2 system string !
3 secretRef .LocalObjectReference * !
4 sslEnabled bool
5 protectionDomain string
6 storagePool string
7 storageMode string
8 volumeName string
9 fsType string
10 readOnly bool

message ScopeSelector
1 matchExpressions [].ScopedResourceSelectorRequirement

message ScopedResourceSelectorRequirement
1 scopeName string !
2 operator string !
3 values []string

message SeccompProfile
1 type string !
2 localhostProfile string *
3 oci .SecurityProfileOCI *

message Secret
1 metadata meta.k8s.io/v1.ObjectMeta !
5 immutable bool *
2 data map[bytes]
4 stringData map[string]
3 type string

message SecretEnvSource
1 - .LocalObjectReference inline
2 optional bool *

message SecretKeySelector
1 - .LocalObjectReference inline
2 key string !
3 optional bool *

message SecretProjection
1 - .LocalObjectReference inline
2 items [].KeyToPath
4 optional bool *

message SecretReference
1 name string
2 namespace string

message SecretVolumeSource
1 secretName string
2 items [].KeyToPath
3 defaultMode int32 *
4 optional bool *
5 defaultUser int64 *

message SecurityContext
1 capabilities .Capabilities *
2 privileged bool *
3 seLinuxOptions .SELinuxOptions *
10 windowsOptions .WindowsSecurityContextOptions *
4 runAsUser int64 *
8 runAsGroup int64 *
5 runAsNonRoot bool *
6 readOnlyRootFilesystem bool *
7 allowPrivilegeEscalation bool *
9 procMount string *
11 seccompProfile .SeccompProfile *
12 appArmorProfile .AppArmorProfile *
13 cgroupOptions .CgroupOptions *

message SecurityProfileOCI
1 ref string !
2 baseProfile .SecurityProfileOCIBase *

message SecurityProfileOCIBase
1 type string !
2 localhostProfile string *

message SerializedReference
1 reference .ObjectReference !

message Service
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ServiceSpec !
3 status .ServiceStatus !

message ServiceAccount
1 metadata meta.k8s.io/v1.ObjectMeta !
2 secrets [].ObjectReference
3 imagePullSecrets [].LocalObjectReference
4 automountServiceAccountToken bool *

message ServiceAccountTokenProjection
1 audience string
2 expirationSeconds int64 *
3 path string !
4 user int64 *

message ServicePort
1 name string
2 protocol string
6 appProtocol string *
3 port int32 !
4 targetPort IntOrString !
5 nodePort int32

message ServiceProxyOptions
1 path string

message ServiceSpec
1 ports [].ServicePort
2 selector map[string]
3 clusterIP string
18 clusterIPs []string
4 type string
5 externalIPs []string
7 sessionAffinity string
8 loadBalancerIP string
9 loadBalancerSourceRanges []string
10 externalName string
11 externalTrafficPolicy string
12 healthCheckNodePort int32
13 publishNotReadyAddresses bool
14 sessionAffinityConfig .SessionAffinityConfig *
19 ipFamilies []string
17 ipFamilyPolicy string *
20 allocateLoadBalancerNodePorts bool *
21 loadBalancerClass string *
22 internalTrafficPolicy string *
23 trafficDistribution string *
16 topologyKeys []string
15 ipFamily string *

message ServiceStatus
1 loadBalancer .LoadBalancerStatus !
2 conditions []meta.k8s.io/v1.Condition

message SessionAffinityConfig
1 clientIP .ClientIPConfig *

message SleepAction
1 seconds int64 !

message StorageOSPersistentVolumeSource
1 volumeName string
2 volumeNamespace string
3 fsType string
4 readOnly bool
5 secretRef .ObjectReference *

message StorageOSVolumeSource
1 volumeName string
2 volumeNamespace string
3 fsType string
4 readOnly bool
5 secretRef .LocalObjectReference *

message Sysctl
1 name string !
2 value string !

message TCPSocketAction
1 port IntOrString !
2 host string

message Taint
1 key string !
2 value string
3 effect string !
4 timeAdded Time *

message Toleration
1 key string
2 operator string
3 value string
4 effect string
5 tolerationSeconds int64 *

message TopologySelectorLabelRequirement
1 key string !
2 values []string !

message TopologySelectorTerm
1 matchLabelExpressions [].TopologySelectorLabelRequirement

message TopologySpreadConstraint
1 maxSkew int32 !
2 topologyKey string !
3 whenUnsatisfiable string !
4 labelSelector meta.k8s.io/v1.LabelSelector *
5 minDomains int32 *
6 nodeAffinityPolicy string *
7 nodeTaintsPolicy string *
8 matchLabelKeys []string

message TypedLocalObjectReference
1 apiGroup string * !
2 kind string !
3 name string !

message TypedObjectReference
1 apiGroup string * !
2 kind string !
3 name string !
4 namespace string *

message Volume
1 name string !
2 - .VolumeSource inline

message VolumeDevice
1 name string !
2 devicePath string !

message VolumeHealthCondition
1 status string !
2 reason string !
3 message string

message VolumeHealthStatus
1 healthConditions [].VolumeHealthCondition
2 lastTransitionTime Time !

message VolumeMount
1 name string !
2 readOnly bool
7 recursiveReadOnly string *
3 mountPath string !
4 subPath string
5 mountPropagation string *
6 subPathExpr string
8 bindMountOptions []string

message VolumeMountStatus
1 name string !
2 mountPath string !
3 readOnly bool
4 recursiveReadOnly string *
5 volumeStatus .VolumeStatus *

message VolumeNodeAffinity
1 required .NodeSelector *

message VolumeProjection
1 secret .SecretProjection *
2 downwardAPI .DownwardAPIProjection *
3 configMap .ConfigMapProjection *
4 serviceAccountToken .ServiceAccountTokenProjection *
5 clusterTrustBundle .ClusterTrustBundleProjection *
6 podCertificate .PodCertificateProjection *

message VolumeResourceRequirements
1 limits map[Quantity]
2 requests map[Quantity]

message VolumeSource
1 hostPath .HostPathVolumeSource *
2 emptyDir .EmptyDirVolumeSource *
3 gcePersistentDisk .GCEPersistentDiskVolumeSource *
4 awsElasticBlockStore .AWSElasticBlockStoreVolumeSource *
5 gitRepo .GitRepoVolumeSource *
6 secret .SecretVolumeSource *
7 nfs .NFSVolumeSource *
8 iscsi .ISCSIVolumeSource *
9 glusterfs .GlusterfsVolumeSource *
10 persistentVolumeClaim .PersistentVolumeClaimVolumeSource *
11 rbd .RBDVolumeSource *
12 flexVolume .FlexVolumeSource *
13 cinder .CinderVolumeSource *
14 cephfs .CephFSVolumeSource *
15 flocker .FlockerVolumeSource *
16 downwardAPI .DownwardAPIVolumeSource *
17 fc .FCVolumeSource *
18 azureFile .AzureFileVolumeSource *
19 configMap .ConfigMapVolumeSource *
20 vsphereVolume .VsphereVirtualDiskVolumeSource *
21 quobyte .QuobyteVolumeSource *
22 azureDisk .AzureDiskVolumeSource *
23 photonPersistentDisk .PhotonPersistentDiskVolumeSource *
26 projected .ProjectedVolumeSource *
24 portworxVolume .PortworxVolumeSource *
25 scaleIO .ScaleIOVolumeSource *
27 storageos .StorageOSVolumeSource *
28 csi .CSIVolumeSource *
29 ephemeral .EphemeralVolumeSource *
30 image .ImageVolumeSource *

message VolumeStatus
1 image .ImageVolumeStatus *

message VsphereVirtualDiskVolumeSource
1 volumePath string !
2 fsType string
3 storagePolicyName string
4 storagePolicyID string

message WeightedPodAffinityTerm
1 weight int32 !
2 podAffinityTerm .PodAffinityTerm !

message WindowsSecurityContextOptions
1 gmsaCredentialSpecName string *
2 gmsaCredentialSpec string *
3 runAsUserName string *
4 hostProcess bool *

message WorkloadReference
1 name string !
2 podGroup string !
3 podGroupReplicaKey string
`,
  "discovery.k8s.io/v1": `
message Endpoint
1 addresses []string !
2 conditions .EndpointConditions !
3 hostname string *
4 targetRef v1.ObjectReference *
5 deprecatedTopology map[string]
6 nodeName string *
7 zone string *
8 hints .EndpointHints *

message EndpointConditions
1 ready bool *
2 serving bool *
3 terminating bool *

message EndpointHints
1 forZones [].ForZone
2 forNodes [].ForNode

message EndpointPort
1 name string *
2 protocol string *
3 port int32 *
4 appProtocol string *

message EndpointSlice
1 metadata meta.k8s.io/v1.ObjectMeta !
4 addressType string !
2 endpoints [].Endpoint !
3 ports [].EndpointPort !

message ForNode
1 name string !

message ForZone
1 name string !
`,
  "discovery.k8s.io/v1alpha1": `
message Endpoint
1 addresses []string !
2 conditions .EndpointConditions !
3 hostname string *
4 targetRef v1.ObjectReference *
5 topology map[string]
6 nodeName string *

message EndpointConditions
1 ready bool *
2 serving bool *
3 terminating bool *

message EndpointPort
1 name string *
2 protocol string *
3 port int32 *
4 appProtocol string *

message EndpointSlice
1 metadata meta.k8s.io/v1.ObjectMeta !
4 addressType string !
2 endpoints [].Endpoint !
3 ports [].EndpointPort !
`,
  "discovery.k8s.io/v1beta1": `
message Endpoint
1 addresses []string !
2 conditions .EndpointConditions !
3 hostname string *
4 targetRef v1.ObjectReference *
5 topology map[string]
6 nodeName string *
7 hints .EndpointHints *

message EndpointConditions
1 ready bool *
2 serving bool *
3 terminating bool *

message EndpointHints
1 forZones [].ForZone
2 forNodes [].ForNode

message EndpointPort
1 name string *
2 protocol string *
3 port int32 *
4 appProtocol string *

message EndpointSlice
1 metadata meta.k8s.io/v1.ObjectMeta !
4 addressType string !
2 endpoints [].Endpoint !
3 ports [].EndpointPort !

message ForNode
1 name string !

message ForZone
1 name string !
`,
  "events.k8s.io/v1": `
message Event
1 metadata meta.k8s.io/v1.ObjectMeta !
2 eventTime MicroTime !
3 series .EventSeries *
4 reportingController string
5 reportingInstance string
6 action string
7 reason string
8 regarding v1.ObjectReference !
9 related v1.ObjectReference *
10 note string
11 type string
12 deprecatedSource v1.EventSource !
13 deprecatedFirstTimestamp Time !
14 deprecatedLastTimestamp Time !
15 deprecatedCount int32

message EventSeries
1 count int32 !
2 lastObservedTime MicroTime !
`,
  "events.k8s.io/v1beta1": `
message Event
1 metadata meta.k8s.io/v1.ObjectMeta !
2 eventTime MicroTime !
3 series .EventSeries *
4 reportingController string
5 reportingInstance string
6 action string
7 reason string
8 regarding v1.ObjectReference !
9 related v1.ObjectReference *
10 note string
11 type string
12 deprecatedSource v1.EventSource !
13 deprecatedFirstTimestamp Time !
14 deprecatedLastTimestamp Time !
15 deprecatedCount int32

message EventSeries
1 count int32 !
2 lastObservedTime MicroTime !
3 state string *
`,
  "extensions/v1beta1": `
message AllowedCSIDriver
1 name string !

message AllowedFlexVolume
1 driver string !

message AllowedHostPath
1 pathPrefix string
2 readOnly bool

message DaemonSet
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DaemonSetSpec !
3 status .DaemonSetStatus !

message DaemonSetCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message DaemonSetSpec
1 selector meta.k8s.io/v1.LabelSelector *
2 template v1.PodTemplateSpec !
3 updateStrategy .DaemonSetUpdateStrategy !
4 minReadySeconds int32
5 templateGeneration int64
6 revisionHistoryLimit int32 *

message DaemonSetStatus
1 currentNumberScheduled int32 !
2 numberMisscheduled int32 !
3 desiredNumberScheduled int32 !
4 numberReady int32 !
5 observedGeneration int64
6 updatedNumberScheduled int32
7 numberAvailable int32
8 numberUnavailable int32
9 collisionCount int32 *
10 conditions [].DaemonSetCondition

message DaemonSetUpdateStrategy
1 type string
2 rollingUpdate .RollingUpdateDaemonSet *

message Deployment
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeploymentSpec !
3 status .DeploymentStatus !

message DeploymentCondition
1 type string !
2 status string !
6 lastUpdateTime Time !
7 lastTransitionTime Time !
4 reason string
5 message string

message DeploymentRollback
1 name string !
2 updatedAnnotations map[string]
3 rollbackTo .RollbackConfig !

message DeploymentSchedulingConfiguration
1 schedulingPolicy scheduling.k8s.io/v1.WorkloadPodGroupSchedulingPolicy *
2 schedulingConstraints scheduling.k8s.io/v1.WorkloadPodGroupSchedulingConstraints *
3 disruptionMode scheduling.k8s.io/v1.WorkloadPodGroupDisruptionMode *
4 resourceClaims []scheduling.k8s.io/v1.WorkloadPodGroupResourceClaim

message DeploymentSpec
1 replicas int32 *
2 selector meta.k8s.io/v1.LabelSelector *
3 template v1.PodTemplateSpec !
4 strategy .DeploymentStrategy !
5 minReadySeconds int32
6 revisionHistoryLimit int32 *
7 paused bool
8 rollbackTo .RollbackConfig *
9 progressDeadlineSeconds int32 *
10 scheduling .DeploymentSchedulingConfiguration *

message DeploymentStatus
1 observedGeneration int64
2 replicas int32
3 updatedReplicas int32
7 readyReplicas int32
4 availableReplicas int32
5 unavailableReplicas int32
9 terminatingReplicas int32 *
6 conditions [].DeploymentCondition
8 collisionCount int32 *

message DeploymentStrategy
1 type string
2 rollingUpdate .RollingUpdateDeployment *

message FSGroupStrategyOptions
1 rule string
2 ranges [].IDRange

message HTTPIngressPath
1 path string
3 pathType string *
2 backend .IngressBackend !

message HTTPIngressRuleValue
1 paths [].HTTPIngressPath !

message HostPortRange
1 min int32 !
2 max int32 !

message IDRange
1 min int64 !
2 max int64 !

message IPBlock
1 cidr string !
2 except []string

message Ingress
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .IngressSpec !
3 status .IngressStatus !

message IngressBackend
1 serviceName string
2 servicePort IntOrString !
3 resource v1.TypedLocalObjectReference *

message IngressLoadBalancerIngress
1 ip string
2 hostname string
4 ports [].IngressPortStatus

message IngressLoadBalancerStatus
1 ingress [].IngressLoadBalancerIngress

message IngressPortStatus
1 port int32 !
2 protocol string !
3 error string *

message IngressRule
1 host string
2 - .IngressRuleValue inline

message IngressRuleValue
1 http .HTTPIngressRuleValue *

message IngressSpec
4 ingressClassName string *
1 backend .IngressBackend *
2 tls [].IngressTLS
3 rules [].IngressRule

message IngressStatus
1 loadBalancer .IngressLoadBalancerStatus !

message IngressTLS
1 hosts []string
2 secretName string

message NetworkPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .NetworkPolicySpec !
3 status .NetworkPolicyStatus *

message NetworkPolicyEgressRule
1 ports [].NetworkPolicyPort
2 to [].NetworkPolicyPeer

message NetworkPolicyIngressRule
1 ports [].NetworkPolicyPort
2 from [].NetworkPolicyPeer

message NetworkPolicyPeer
1 podSelector meta.k8s.io/v1.LabelSelector *
2 namespaceSelector meta.k8s.io/v1.LabelSelector *
3 ipBlock .IPBlock *

message NetworkPolicyPort
1 protocol string *
2 port IntOrString *
3 endPort int32 *

message NetworkPolicySpec
1 podSelector meta.k8s.io/v1.LabelSelector !
2 ingress [].NetworkPolicyIngressRule
3 egress [].NetworkPolicyEgressRule
4 policyTypes []string

message NetworkPolicyStatus
1 conditions []meta.k8s.io/v1.Condition

message PodSecurityPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodSecurityPolicySpec !

message PodSecurityPolicySpec
1 privileged bool
2 defaultAddCapabilities []string
3 requiredDropCapabilities []string
4 allowedCapabilities []string
5 volumes []string
6 hostNetwork bool
7 hostPorts [].HostPortRange
8 hostPID bool
9 hostIPC bool
10 seLinux .SELinuxStrategyOptions !
11 runAsUser .RunAsUserStrategyOptions !
22 runAsGroup .RunAsGroupStrategyOptions *
12 supplementalGroups .SupplementalGroupsStrategyOptions !
13 fsGroup .FSGroupStrategyOptions !
14 readOnlyRootFilesystem bool
15 defaultAllowPrivilegeEscalation bool *
16 allowPrivilegeEscalation bool *
17 allowedHostPaths [].AllowedHostPath
18 allowedFlexVolumes [].AllowedFlexVolume
23 allowedCSIDrivers [].AllowedCSIDriver
19 allowedUnsafeSysctls []string
20 forbiddenSysctls []string
21 allowedProcMountTypes []string
24 runtimeClass .RuntimeClassStrategyOptions *

message ReplicaSet
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ReplicaSetSpec !
3 status .ReplicaSetStatus !

message ReplicaSetCondition
1 type string !
2 status string !
3 lastTransitionTime Time !
4 reason string
5 message string

message ReplicaSetSpec
1 replicas int32 *
4 minReadySeconds int32
2 selector meta.k8s.io/v1.LabelSelector *
3 template v1.PodTemplateSpec !

message ReplicaSetStatus
1 replicas int32 !
2 fullyLabeledReplicas int32
4 readyReplicas int32
5 availableReplicas int32
7 terminatingReplicas int32 *
3 observedGeneration int64
6 conditions [].ReplicaSetCondition

message ReplicationControllerDummy

message RollbackConfig
1 revision int64

message RollingUpdateDaemonSet
1 maxUnavailable IntOrString *
2 maxSurge IntOrString *

message RollingUpdateDeployment
1 maxUnavailable IntOrString *
2 maxSurge IntOrString *

message RunAsGroupStrategyOptions
1 rule string !
2 ranges [].IDRange

message RunAsUserStrategyOptions
1 rule string !
2 ranges [].IDRange

message RuntimeClassStrategyOptions
1 allowedRuntimeClassNames []string !
2 defaultRuntimeClassName string *

message SELinuxStrategyOptions
1 rule string !
2 seLinuxOptions v1.SELinuxOptions *

message Scale
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ScaleSpec !
3 status .ScaleStatus !

message ScaleSpec
1 replicas int32

message ScaleStatus
1 replicas int32 !
2 selector map[string]
3 targetSelector string

message SupplementalGroupsStrategyOptions
1 rule string
2 ranges [].IDRange
`,
  "flowcontrol.apiserver.k8s.io/v1": `
message ExemptPriorityLevelConfiguration
1 nominalConcurrencyShares int32 *
2 lendablePercent int32 *

message FlowDistinguisherMethod
1 type string !

message FlowSchema
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .FlowSchemaSpec !
3 status .FlowSchemaStatus !

message FlowSchemaCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message FlowSchemaSpec
1 priorityLevelConfiguration .PriorityLevelConfigurationReference !
2 matchingPrecedence int32 !
3 distinguisherMethod .FlowDistinguisherMethod *
4 rules [].PolicyRulesWithSubjects

message FlowSchemaStatus
1 conditions [].FlowSchemaCondition

message GroupSubject
1 name string !

message LimitResponse
1 type string !
2 queuing .QueuingConfiguration *

message LimitedPriorityLevelConfiguration
1 nominalConcurrencyShares int32 * !
2 limitResponse .LimitResponse !
3 lendablePercent int32 *
4 borrowingLimitPercent int32 *

message NonResourcePolicyRule
1 verbs []string !
6 nonResourceURLs []string !

message PolicyRulesWithSubjects
1 subjects [].Subject !
2 resourceRules [].ResourcePolicyRule
3 nonResourceRules [].NonResourcePolicyRule

message PriorityLevelConfiguration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PriorityLevelConfigurationSpec !
3 status .PriorityLevelConfigurationStatus !

message PriorityLevelConfigurationCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message PriorityLevelConfigurationReference
1 name string !

message PriorityLevelConfigurationSpec
1 type string !
2 limited .LimitedPriorityLevelConfiguration *
3 exempt .ExemptPriorityLevelConfiguration *

message PriorityLevelConfigurationStatus
1 conditions [].PriorityLevelConfigurationCondition

message QueuingConfiguration
1 queues int32 !
2 handSize int32 !
3 queueLengthLimit int32 !

message ResourcePolicyRule
1 verbs []string !
2 apiGroups []string !
3 resources []string !
4 clusterScope bool
5 namespaces []string !

message ServiceAccountSubject
1 namespace string !
2 name string !

message Subject
1 kind string !
2 user .UserSubject *
3 group .GroupSubject *
4 serviceAccount .ServiceAccountSubject *

message UserSubject
1 name string !
`,
  "flowcontrol.apiserver.k8s.io/v1alpha1": `
message ExemptPriorityLevelConfiguration
1 nominalConcurrencyShares int32 *
2 lendablePercent int32 *

message FlowDistinguisherMethod
1 type string !

message FlowSchema
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .FlowSchemaSpec !
3 status .FlowSchemaStatus !

message FlowSchemaCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message FlowSchemaSpec
1 priorityLevelConfiguration .PriorityLevelConfigurationReference !
2 matchingPrecedence int32 !
3 distinguisherMethod .FlowDistinguisherMethod *
4 rules [].PolicyRulesWithSubjects

message FlowSchemaStatus
1 conditions [].FlowSchemaCondition

message GroupSubject
1 name string !

message LimitResponse
1 type string !
2 queuing .QueuingConfiguration *

message LimitedPriorityLevelConfiguration
1 assuredConcurrencyShares int32 !
2 limitResponse .LimitResponse !
3 lendablePercent int32 *
4 borrowingLimitPercent int32 *

message NonResourcePolicyRule
1 verbs []string !
6 nonResourceURLs []string !

message PolicyRulesWithSubjects
1 subjects [].Subject !
2 resourceRules [].ResourcePolicyRule
3 nonResourceRules [].NonResourcePolicyRule

message PriorityLevelConfiguration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PriorityLevelConfigurationSpec !
3 status .PriorityLevelConfigurationStatus !

message PriorityLevelConfigurationCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message PriorityLevelConfigurationReference
1 name string !

message PriorityLevelConfigurationSpec
1 type string !
2 limited .LimitedPriorityLevelConfiguration *
3 exempt .ExemptPriorityLevelConfiguration *

message PriorityLevelConfigurationStatus
1 conditions [].PriorityLevelConfigurationCondition

message QueuingConfiguration
1 queues int32 !
2 handSize int32 !
3 queueLengthLimit int32 !

message ResourcePolicyRule
1 verbs []string !
2 apiGroups []string !
3 resources []string !
4 clusterScope bool
5 namespaces []string !

message ServiceAccountSubject
1 namespace string !
2 name string !

message Subject
1 kind string !
2 user .UserSubject *
3 group .GroupSubject *
4 serviceAccount .ServiceAccountSubject *

message UserSubject
1 name string !
`,
  "flowcontrol.apiserver.k8s.io/v1beta1": `
message ExemptPriorityLevelConfiguration
1 nominalConcurrencyShares int32 *
2 lendablePercent int32 *

message FlowDistinguisherMethod
1 type string !

message FlowSchema
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .FlowSchemaSpec !
3 status .FlowSchemaStatus !

message FlowSchemaCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message FlowSchemaSpec
1 priorityLevelConfiguration .PriorityLevelConfigurationReference !
2 matchingPrecedence int32 !
3 distinguisherMethod .FlowDistinguisherMethod *
4 rules [].PolicyRulesWithSubjects

message FlowSchemaStatus
1 conditions [].FlowSchemaCondition

message GroupSubject
1 name string !

message LimitResponse
1 type string !
2 queuing .QueuingConfiguration *

message LimitedPriorityLevelConfiguration
1 assuredConcurrencyShares int32 !
2 limitResponse .LimitResponse !
3 lendablePercent int32 *
4 borrowingLimitPercent int32 *

message NonResourcePolicyRule
1 verbs []string !
6 nonResourceURLs []string !

message PolicyRulesWithSubjects
1 subjects [].Subject !
2 resourceRules [].ResourcePolicyRule
3 nonResourceRules [].NonResourcePolicyRule

message PriorityLevelConfiguration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PriorityLevelConfigurationSpec !
3 status .PriorityLevelConfigurationStatus !

message PriorityLevelConfigurationCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message PriorityLevelConfigurationReference
1 name string !

message PriorityLevelConfigurationSpec
1 type string !
2 limited .LimitedPriorityLevelConfiguration *
3 exempt .ExemptPriorityLevelConfiguration *

message PriorityLevelConfigurationStatus
1 conditions [].PriorityLevelConfigurationCondition

message QueuingConfiguration
1 queues int32 !
2 handSize int32 !
3 queueLengthLimit int32 !

message ResourcePolicyRule
1 verbs []string !
2 apiGroups []string !
3 resources []string !
4 clusterScope bool
5 namespaces []string !

message ServiceAccountSubject
1 namespace string !
2 name string !

message Subject
1 kind string !
2 user .UserSubject *
3 group .GroupSubject *
4 serviceAccount .ServiceAccountSubject *

message UserSubject
1 name string !
`,
  "flowcontrol.apiserver.k8s.io/v1beta2": `
message ExemptPriorityLevelConfiguration
1 nominalConcurrencyShares int32 *
2 lendablePercent int32 *

message FlowDistinguisherMethod
1 type string !

message FlowSchema
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .FlowSchemaSpec !
3 status .FlowSchemaStatus !

message FlowSchemaCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message FlowSchemaSpec
1 priorityLevelConfiguration .PriorityLevelConfigurationReference !
2 matchingPrecedence int32 !
3 distinguisherMethod .FlowDistinguisherMethod *
4 rules [].PolicyRulesWithSubjects

message FlowSchemaStatus
1 conditions [].FlowSchemaCondition

message GroupSubject
1 name string !

message LimitResponse
1 type string !
2 queuing .QueuingConfiguration *

message LimitedPriorityLevelConfiguration
1 assuredConcurrencyShares int32 !
2 limitResponse .LimitResponse !
3 lendablePercent int32 *
4 borrowingLimitPercent int32 *

message NonResourcePolicyRule
1 verbs []string !
6 nonResourceURLs []string !

message PolicyRulesWithSubjects
1 subjects [].Subject !
2 resourceRules [].ResourcePolicyRule
3 nonResourceRules [].NonResourcePolicyRule

message PriorityLevelConfiguration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PriorityLevelConfigurationSpec !
3 status .PriorityLevelConfigurationStatus !

message PriorityLevelConfigurationCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message PriorityLevelConfigurationReference
1 name string !

message PriorityLevelConfigurationSpec
1 type string !
2 limited .LimitedPriorityLevelConfiguration *
3 exempt .ExemptPriorityLevelConfiguration *

message PriorityLevelConfigurationStatus
1 conditions [].PriorityLevelConfigurationCondition

message QueuingConfiguration
1 queues int32 !
2 handSize int32 !
3 queueLengthLimit int32 !

message ResourcePolicyRule
1 verbs []string !
2 apiGroups []string !
3 resources []string !
4 clusterScope bool
5 namespaces []string !

message ServiceAccountSubject
1 namespace string !
2 name string !

message Subject
1 kind string !
2 user .UserSubject *
3 group .GroupSubject *
4 serviceAccount .ServiceAccountSubject *

message UserSubject
1 name string !
`,
  "flowcontrol.apiserver.k8s.io/v1beta3": `
message ExemptPriorityLevelConfiguration
1 nominalConcurrencyShares int32 *
2 lendablePercent int32 *

message FlowDistinguisherMethod
1 type string !

message FlowSchema
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .FlowSchemaSpec !
3 status .FlowSchemaStatus !

message FlowSchemaCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message FlowSchemaSpec
1 priorityLevelConfiguration .PriorityLevelConfigurationReference !
2 matchingPrecedence int32 !
3 distinguisherMethod .FlowDistinguisherMethod *
4 rules [].PolicyRulesWithSubjects

message FlowSchemaStatus
1 conditions [].FlowSchemaCondition

message GroupSubject
1 name string !

message LimitResponse
1 type string !
2 queuing .QueuingConfiguration *

message LimitedPriorityLevelConfiguration
1 nominalConcurrencyShares int32 !
2 limitResponse .LimitResponse !
3 lendablePercent int32 *
4 borrowingLimitPercent int32 *

message NonResourcePolicyRule
1 verbs []string !
6 nonResourceURLs []string !

message PolicyRulesWithSubjects
1 subjects [].Subject !
2 resourceRules [].ResourcePolicyRule
3 nonResourceRules [].NonResourcePolicyRule

message PriorityLevelConfiguration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PriorityLevelConfigurationSpec !
3 status .PriorityLevelConfigurationStatus !

message PriorityLevelConfigurationCondition
1 type string
2 status string
3 lastTransitionTime Time !
4 reason string
5 message string

message PriorityLevelConfigurationReference
1 name string !

message PriorityLevelConfigurationSpec
1 type string !
2 limited .LimitedPriorityLevelConfiguration *
3 exempt .ExemptPriorityLevelConfiguration *

message PriorityLevelConfigurationStatus
1 conditions [].PriorityLevelConfigurationCondition

message QueuingConfiguration
1 queues int32 !
2 handSize int32 !
3 queueLengthLimit int32 !

message ResourcePolicyRule
1 verbs []string !
2 apiGroups []string !
3 resources []string !
4 clusterScope bool
5 namespaces []string !

message ServiceAccountSubject
1 namespace string !
2 name string !

message Subject
1 kind string !
2 user .UserSubject *
3 group .GroupSubject *
4 serviceAccount .ServiceAccountSubject *

message UserSubject
1 name string !
`,
  "imagepolicy.k8s.io/v1alpha1": `
message ImageReview
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ImageReviewSpec !
3 status .ImageReviewStatus !

message ImageReviewContainerSpec
1 image string

message ImageReviewSpec
1 containers [].ImageReviewContainerSpec
2 annotations map[string]
3 namespace string

message ImageReviewStatus
1 allowed bool !
2 reason string
3 auditAnnotations map[string]
`,
  "lifecycle.k8s.io/v1alpha1": `
message Eviction
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .EvictionSpec !
3 status .EvictionStatus !

message EvictionPodReference
1 name string !
2 uid string !

message EvictionRequest
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .EvictionRequestSpec !
3 status .EvictionRequestStatus !

message EvictionRequestPodReference
1 name string !
2 uid string !

message EvictionRequestSpec
1 target .EvictionRequestTarget !
2 requester string !
3 intent string !

message EvictionRequestStatus
1 conditions []meta.k8s.io/v1.Condition
2 observedGeneration int64 *

message EvictionRequestTarget
1 pod .EvictionRequestPodReference *

message EvictionSpec
1 target .EvictionTarget !

message EvictionStatus
1 conditions []meta.k8s.io/v1.Condition
2 observedGeneration int64 *
3 requesters [].Requester
4 targetResponders [].TargetResponder
5 responders [].ResponderStatus

message EvictionTarget
1 pod .EvictionPodReference *

message Requester
1 name string !
2 intent string !

message ResponderStatus
1 name string !
2 startTime Time *
3 heartbeatTime Time *
4 expectedCompletionTime Time *
5 completionTime Time *
6 message string *

message TargetResponder
1 name string !
2 priority int32 * !
3 state string !
`,
  "meta.k8s.io/v1": `
message APIGroup
1 name string !
2 versions [].GroupVersionForDiscovery !
3 preferredVersion .GroupVersionForDiscovery !
4 serverAddressByClientCIDRs [].ServerAddressByClientCIDR

message APIGroupList
1 groups [].APIGroup !

message APIResource
1 name string !
6 singularName string !
2 namespaced bool !
8 group string
9 version string
3 kind string !
4 verbs []string !
5 shortNames []string
7 categories []string
10 storageVersionHash string

message APIResourceList
1 groupVersion string !
2 resources [].APIResource !

message APIVersions
1 versions []string !
2 serverAddressByClientCIDRs [].ServerAddressByClientCIDR !

message ApplyOptions
1 dryRun []string
2 force bool !
3 fieldManager string !

message Condition
1 type string !
2 status string !
3 observedGeneration int64
4 lastTransitionTime Time !
5 reason string !
6 message string !

message CreateOptions
1 dryRun []string
3 fieldManager string
4 fieldValidation string

message DeleteOptions
1 gracePeriodSeconds int64 *
2 preconditions .Preconditions *
3 orphanDependents bool *
4 propagationPolicy string *
5 dryRun []string
6 ignoreStoreReadErrorWithClusterBreakingPotential bool *

message ExportOptions
1 export bool !
2 exact bool !

message FieldSelectorRequirement
1 key string !
2 operator string !
3 values []string

message GetOptions
1 resourceVersion string

message GroupKind
1 group string !
2 kind string !

message GroupResource
1 group string !
2 resource string !

message GroupVersionForDiscovery
1 groupVersion string !
2 version string !

message GroupVersionKind
1 group string !
2 version string !
3 kind string !

message GroupVersionResource
1 group string !
2 version string !
3 resource string !

message LabelSelector
1 matchLabels map[string]
2 matchExpressions [].LabelSelectorRequirement

message LabelSelectorRequirement
1 key string !
2 operator string !
3 values []string

message ListMeta
1 selfLink string
2 resourceVersion string
3 continue string
4 remainingItemCount int64 *
5 shardInfo .ShardInfo *

message ListOptions
1 labelSelector string
2 fieldSelector string
3 watch bool
9 allowWatchBookmarks bool
4 resourceVersion string
10 resourceVersionMatch string
5 timeoutSeconds int64 *
7 limit int64
8 continue string
11 sendInitialEvents bool *
15 shardSelector string

message ManagedFieldsEntry
1 manager string
2 operation string
3 apiVersion string
4 time Time *
6 fieldsType string
7 fieldsV1 FieldsV1 *
8 subresource string

message ObjectMeta
1 name string
2 generateName string
3 namespace string
4 selfLink string
5 uid string
6 resourceVersion string
7 generation int64
8 creationTimestamp Time
9 deletionTimestamp Time *
10 deletionGracePeriodSeconds int64 *
11 labels map[string]
12 annotations map[string]
13 ownerReferences [].OwnerReference
14 finalizers []string
17 managedFields [].ManagedFieldsEntry
15 clusterName string

message OwnerReference
5 apiVersion string !
1 kind string !
3 name string !
4 uid string !
6 controller bool *
7 blockOwnerDeletion bool *

message PartialObjectMetadata
1 metadata .ObjectMeta !

message Patch

message PatchOptions
1 dryRun []string
2 force bool *
3 fieldManager string
4 fieldValidation string

message Preconditions
1 uid string *
2 resourceVersion string *

message RootPaths
1 paths []string !

message ServerAddressByClientCIDR
1 clientCIDR string !
2 serverAddress string !

message ShardInfo
1 selector string !

message Status
1 metadata .ListMeta !
2 status string
3 message string
4 reason string
5 details .StatusDetails *
6 code int32

message StatusCause
1 reason string
2 message string
3 field string

message StatusDetails
1 name string
2 group string
3 kind string
6 uid string
4 causes [].StatusCause
5 retryAfterSeconds int32

message TableOptions
1 includeObject string

message Timestamp
1 seconds int64 !
2 nanos int32 !

message TypeMeta
1 kind string
2 apiVersion string

message UpdateOptions
1 dryRun []string
2 fieldManager string
3 fieldValidation string

message WatchEvent
1 type string !
2 object Raw !
`,
  "networking.k8s.io/v1": `
message HTTPIngressPath
1 path string
3 pathType string * !
2 backend .IngressBackend !

message HTTPIngressRuleValue
1 paths [].HTTPIngressPath !

message IPAddress
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .IPAddressSpec !

message IPAddressSpec
1 parentRef .ParentReference *

message IPBlock
1 cidr string !
2 except []string

message Ingress
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .IngressSpec !
3 status .IngressStatus !

message IngressBackend
4 service .IngressServiceBackend *
3 resource v1.TypedLocalObjectReference *

message IngressClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .IngressClassSpec !

message IngressClassParametersReference
1 apiGroup string *
2 kind string !
3 name string !
4 scope string * !
5 namespace string *

message IngressClassSpec
1 controller string
2 parameters .IngressClassParametersReference *

message IngressLoadBalancerIngress
1 ip string
2 hostname string
4 ports [].IngressPortStatus

message IngressLoadBalancerStatus
1 ingress [].IngressLoadBalancerIngress

message IngressPortStatus
1 port int32 !
2 protocol string !
3 error string *

message IngressRule
1 host string
2 - .IngressRuleValue inline

message IngressRuleValue
1 http .HTTPIngressRuleValue *

message IngressServiceBackend
1 name string !
2 port .ServiceBackendPort !

message IngressSpec
4 ingressClassName string *
1 defaultBackend .IngressBackend *
2 tls [].IngressTLS
3 rules [].IngressRule

message IngressStatus
1 loadBalancer .IngressLoadBalancerStatus !

message IngressTLS
1 hosts []string
2 secretName string

message NetworkPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .NetworkPolicySpec !
3 status .NetworkPolicyStatus *

message NetworkPolicyEgressRule
1 ports [].NetworkPolicyPort
2 to [].NetworkPolicyPeer

message NetworkPolicyIngressRule
1 ports [].NetworkPolicyPort
2 from [].NetworkPolicyPeer

message NetworkPolicyPeer
1 podSelector meta.k8s.io/v1.LabelSelector *
2 namespaceSelector meta.k8s.io/v1.LabelSelector *
3 ipBlock .IPBlock *

message NetworkPolicyPort
1 protocol string *
2 port IntOrString *
3 endPort int32 *

message NetworkPolicySpec
1 podSelector meta.k8s.io/v1.LabelSelector !
2 ingress [].NetworkPolicyIngressRule
3 egress [].NetworkPolicyEgressRule
4 policyTypes []string

message NetworkPolicyStatus
1 conditions []meta.k8s.io/v1.Condition

message ParentReference
1 group string
2 resource string
3 namespace string
4 name string

message ServiceBackendPort
1 name string
2 number int32

message ServiceCIDR
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ServiceCIDRSpec !
3 status .ServiceCIDRStatus !

message ServiceCIDRSpec
1 cidrs []string

message ServiceCIDRStatus
1 conditions []meta.k8s.io/v1.Condition
`,
  "networking.k8s.io/v1alpha1": `
message ClusterCIDR
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ClusterCIDRSpec !

message ClusterCIDRSpec
1 nodeSelector v1.NodeSelector *
2 perNodeHostBits int32 !
3 ipv4 string !
4 ipv6 string !

message IPAddress
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .IPAddressSpec !

message IPAddressSpec
1 parentRef .ParentReference *

message ParentReference
1 group string
2 resource string
3 namespace string
4 name string
5 uid string

message ServiceCIDR
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ServiceCIDRSpec !
3 status .ServiceCIDRStatus !

message ServiceCIDRSpec
1 cidrs []string

message ServiceCIDRStatus
1 conditions []meta.k8s.io/v1.Condition
`,
  "networking.k8s.io/v1beta1": `
message HTTPIngressPath
1 path string
3 pathType string *
2 backend .IngressBackend !

message HTTPIngressRuleValue
1 paths [].HTTPIngressPath !

message IPAddress
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .IPAddressSpec !

message IPAddressSpec
1 parentRef .ParentReference *

message Ingress
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .IngressSpec !
3 status .IngressStatus !

message IngressBackend
1 serviceName string
2 servicePort IntOrString !
3 resource v1.TypedLocalObjectReference *

message IngressClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .IngressClassSpec !

message IngressClassParametersReference
1 apiGroup string *
2 kind string !
3 name string !
4 scope string * !
5 namespace string *

message IngressClassSpec
1 controller string
2 parameters .IngressClassParametersReference *

message IngressLoadBalancerIngress
1 ip string
2 hostname string
4 ports [].IngressPortStatus

message IngressLoadBalancerStatus
1 ingress [].IngressLoadBalancerIngress

message IngressPortStatus
1 port int32 !
2 protocol string !
3 error string *

message IngressRule
1 host string
2 - .IngressRuleValue inline

message IngressRuleValue
1 http .HTTPIngressRuleValue *

message IngressSpec
4 ingressClassName string *
1 backend .IngressBackend *
2 tls [].IngressTLS
3 rules [].IngressRule

message IngressStatus
1 loadBalancer .IngressLoadBalancerStatus !

message IngressTLS
1 hosts []string
2 secretName string

message ParentReference
1 group string
2 resource string
3 namespace string
4 name string

message ServiceCIDR
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ServiceCIDRSpec !
3 status .ServiceCIDRStatus !

message ServiceCIDRSpec
1 cidrs []string

message ServiceCIDRStatus
1 conditions []meta.k8s.io/v1.Condition
`,
  "node.k8s.io/v1": `
message Overhead
1 podFixed map[Quantity]

message RuntimeClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 handler string !
3 overhead .Overhead *
4 scheduling .Scheduling *

message Scheduling
1 nodeSelector map[string]
2 tolerations []v1.Toleration
`,
  "node.k8s.io/v1alpha1": `
message Overhead
1 podFixed map[Quantity]

message RuntimeClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .RuntimeClassSpec !

message RuntimeClassSpec
1 runtimeHandler string !
2 overhead .Overhead *
3 scheduling .Scheduling *

message Scheduling
1 nodeSelector map[string]
2 tolerations []v1.Toleration
`,
  "node.k8s.io/v1beta1": `
message Overhead
1 podFixed map[Quantity]

message RuntimeClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 handler string !
3 overhead .Overhead *
4 scheduling .Scheduling *

message Scheduling
1 nodeSelector map[string]
2 tolerations []v1.Toleration
`,
  "policy/v1": `
message Eviction
1 metadata meta.k8s.io/v1.ObjectMeta !
2 deleteOptions meta.k8s.io/v1.DeleteOptions *

message PodDisruptionBudget
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodDisruptionBudgetSpec !
3 status .PodDisruptionBudgetStatus !

message PodDisruptionBudgetSpec
1 minAvailable IntOrString *
2 selector meta.k8s.io/v1.LabelSelector *
3 maxUnavailable IntOrString *
4 unhealthyPodEvictionPolicy string *

message PodDisruptionBudgetStatus
1 observedGeneration int64
2 disruptedPods map[Time]
3 disruptionsAllowed int32 !
4 currentHealthy int32 !
5 desiredHealthy int32 !
6 expectedPods int32 !
7 conditions []meta.k8s.io/v1.Condition
`,
  "policy/v1beta1": `
message AllowedCSIDriver
1 name string !

message AllowedFlexVolume
1 driver string !

message AllowedHostPath
1 pathPrefix string
2 readOnly bool

message Eviction
1 metadata meta.k8s.io/v1.ObjectMeta !
2 deleteOptions meta.k8s.io/v1.DeleteOptions *

message FSGroupStrategyOptions
1 rule string
2 ranges [].IDRange

message HostPortRange
1 min int32 !
2 max int32 !

message IDRange
1 min int64 !
2 max int64 !

message PodDisruptionBudget
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodDisruptionBudgetSpec !
3 status .PodDisruptionBudgetStatus !

message PodDisruptionBudgetSpec
1 minAvailable IntOrString *
2 selector meta.k8s.io/v1.LabelSelector *
3 maxUnavailable IntOrString *
4 unhealthyPodEvictionPolicy string *

message PodDisruptionBudgetStatus
1 observedGeneration int64
2 disruptedPods map[Time]
3 disruptionsAllowed int32 !
4 currentHealthy int32 !
5 desiredHealthy int32 !
6 expectedPods int32 !
7 conditions []meta.k8s.io/v1.Condition

message PodSecurityPolicy
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodSecurityPolicySpec !

message PodSecurityPolicySpec
1 privileged bool
2 defaultAddCapabilities []string
3 requiredDropCapabilities []string
4 allowedCapabilities []string
5 volumes []string
6 hostNetwork bool
7 hostPorts [].HostPortRange
8 hostPID bool
9 hostIPC bool
10 seLinux .SELinuxStrategyOptions !
11 runAsUser .RunAsUserStrategyOptions !
22 runAsGroup .RunAsGroupStrategyOptions *
12 supplementalGroups .SupplementalGroupsStrategyOptions !
13 fsGroup .FSGroupStrategyOptions !
14 readOnlyRootFilesystem bool
15 defaultAllowPrivilegeEscalation bool *
16 allowPrivilegeEscalation bool *
17 allowedHostPaths [].AllowedHostPath
18 allowedFlexVolumes [].AllowedFlexVolume
23 allowedCSIDrivers [].AllowedCSIDriver
19 allowedUnsafeSysctls []string
20 forbiddenSysctls []string
21 allowedProcMountTypes []string
24 runtimeClass .RuntimeClassStrategyOptions *

message RunAsGroupStrategyOptions
1 rule string !
2 ranges [].IDRange

message RunAsUserStrategyOptions
1 rule string !
2 ranges [].IDRange

message RuntimeClassStrategyOptions
1 allowedRuntimeClassNames []string !
2 defaultRuntimeClassName string *

message SELinuxStrategyOptions
1 rule string !
2 seLinuxOptions v1.SELinuxOptions *

message SupplementalGroupsStrategyOptions
1 rule string
2 ranges [].IDRange
`,
  "rbac.authorization.k8s.io/v1": `
message AggregationRule
1 clusterRoleSelectors []meta.k8s.io/v1.LabelSelector

message ClusterRole
1 metadata meta.k8s.io/v1.ObjectMeta !
2 rules [].PolicyRule !
3 aggregationRule .AggregationRule *

message ClusterRoleBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 subjects [].Subject
3 roleRef .RoleRef !

message PolicyRule
1 verbs []string !
2 apiGroups []string
3 resources []string
4 resourceNames []string
5 nonResourceURLs []string

message Role
1 metadata meta.k8s.io/v1.ObjectMeta !
2 rules [].PolicyRule !

message RoleBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 subjects [].Subject
3 roleRef .RoleRef !

message RoleRef
1 apiGroup string !
2 kind string !
3 name string !

message Subject
1 kind string !
2 apiGroup string
3 name string !
4 namespace string
`,
  "rbac.authorization.k8s.io/v1alpha1": `
message AggregationRule
1 clusterRoleSelectors []meta.k8s.io/v1.LabelSelector

message ClusterRole
1 metadata meta.k8s.io/v1.ObjectMeta !
2 rules [].PolicyRule !
3 aggregationRule .AggregationRule *

message ClusterRoleBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 subjects [].Subject
3 roleRef .RoleRef !

message PolicyRule
1 verbs []string !
3 apiGroups []string
4 resources []string
5 resourceNames []string
6 nonResourceURLs []string

message Role
1 metadata meta.k8s.io/v1.ObjectMeta !
2 rules [].PolicyRule !

message RoleBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 subjects [].Subject
3 roleRef .RoleRef !

message RoleRef
1 apiGroup string !
2 kind string !
3 name string !

message Subject
1 kind string !
2 apiVersion string
3 name string !
4 namespace string
`,
  "rbac.authorization.k8s.io/v1beta1": `
message AggregationRule
1 clusterRoleSelectors []meta.k8s.io/v1.LabelSelector

message ClusterRole
1 metadata meta.k8s.io/v1.ObjectMeta !
2 rules [].PolicyRule !
3 aggregationRule .AggregationRule *

message ClusterRoleBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 subjects [].Subject
3 roleRef .RoleRef !

message PolicyRule
1 verbs []string !
2 apiGroups []string
3 resources []string
4 resourceNames []string
5 nonResourceURLs []string

message Role
1 metadata meta.k8s.io/v1.ObjectMeta !
2 rules [].PolicyRule !

message RoleBinding
1 metadata meta.k8s.io/v1.ObjectMeta !
2 subjects [].Subject
3 roleRef .RoleRef !

message RoleRef
1 apiGroup string !
2 kind string !
3 name string !

message Subject
1 kind string !
2 apiGroup string
3 name string !
4 namespace string
`,
  "resource.k8s.io/v1": `
message AllocatedDeviceStatus
1 driver string !
2 pool string !
3 device string !
7 shareID string *
4 conditions []meta.k8s.io/v1.Condition !
5 data Raw *
6 networkData .NetworkDeviceData *

message AllocationResult
1 devices .DeviceAllocationResult !
3 nodeSelector v1.NodeSelector *
5 allocationTimestamp Time *

message CELDeviceSelector
1 expression string !

message CapacityRequestPolicy
1 default Quantity * !
3 validValues []Quantity
4 validRange .CapacityRequestPolicyRange *

message CapacityRequestPolicyRange
1 min Quantity *
2 max Quantity *
3 step Quantity *

message CapacityRequirements
1 requests map[Quantity]

message Counter
1 value Quantity !
2 consumptionPolicy .CapacityRequestPolicy *

message CounterRequirement
1 value Quantity *
2 valueFrom .CounterValueFrom *

message CounterSet
1 name string !
2 counters map[.Counter]

message CounterSetConsumption
1 counterSet string !
2 counters map[Quantity] !

message CounterValueFrom
1 capacityName string !

message Device
1 name string !
2 attributes map[.DeviceAttribute]
3 capacity map[.DeviceCapacity]
4 consumesCounters [].DeviceCounterConsumption
5 nodeName string *
6 nodeSelector v1.NodeSelector *
7 allNodes bool *
8 taints [].DeviceTaint
9 bindsToNode bool *
10 bindingConditions []string
11 bindingFailureConditions []string
12 allowMultipleAllocations bool *
14 nodeAllocatableResources map[.NodeAllocatableResource]
13 nodeAllocatableResourceMappings map[.NodeAllocatableResourceMapping]

message DeviceAllocationConfiguration
1 source string !
2 requests []string
3 - .DeviceConfiguration inline

message DeviceAllocationResult
1 results [].DeviceRequestAllocationResult
2 config [].DeviceAllocationConfiguration

message DeviceAttribute
2 int int64 *
3 bool bool *
4 string string *
5 version string *
6 ints []int64
7 bools []bool
8 strings []string
9 versions []string

message DeviceCapacity
1 value Quantity !
2 requestPolicy .CapacityRequestPolicy *

message DeviceClaim
1 requests [].DeviceRequest !
2 constraints [].DeviceConstraint
3 config [].DeviceClaimConfiguration

message DeviceClaimConfiguration
1 requests []string
2 - .DeviceConfiguration inline

message DeviceClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeviceClassSpec !

message DeviceClassConfiguration
1 - .DeviceConfiguration inline

message DeviceClassSpec
1 selectors [].DeviceSelector
2 config [].DeviceClassConfiguration
4 extendedResourceName string *
5 extendedResourceRequest .ExtendedResourceRequest *

message DeviceConfiguration
1 opaque .OpaqueDeviceConfiguration *

message DeviceConstraint
1 requests []string
2 matchAttribute string *
3 distinctAttribute string *

message DeviceCounterConsumption
1 counterSet string !
2 counters map[.CounterRequirement]
3 compatibilityGroups []string

message DeviceDerivedAttribute
1 name string !
2 expression string !

message DeviceRequest
1 name string !
2 exactly .ExactDeviceRequest *
3 firstAvailable [].DeviceSubRequest

message DeviceRequestAllocationResult
1 request string !
2 driver string !
3 pool string !
4 device string !
5 adminAccess bool *
6 tolerations [].DeviceToleration
7 bindingConditions []string
8 bindingFailureConditions []string
9 shareID string *
10 consumedCapacity map[Quantity]
11 skipNodeOperations []string
12 consumedCounters [].CounterSetConsumption

message DeviceSelector
1 cel .CELDeviceSelector *

message DeviceSubRequest
1 name string !
2 deviceClassName string !
3 selectors [].DeviceSelector
4 allocationMode string
5 count int64
6 tolerations [].DeviceToleration
7 capacity .CapacityRequirements *
8 derivedAttributes [].DeviceDerivedAttribute

message DeviceTaint
1 key string !
2 value string
3 effect string !
4 timeAdded Time *

message DeviceTaintRule
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeviceTaintRuleSpec !
3 status .DeviceTaintRuleStatus !

message DeviceTaintRuleSpec
1 deviceSelector .DeviceTaintSelector *
2 taint .DeviceTaint !

message DeviceTaintRuleStatus
1 conditions []meta.k8s.io/v1.Condition

message DeviceTaintSelector
2 driver string *
3 pool string *
4 device string *
6 all bool *

message DeviceToleration
1 key string
2 operator string
3 value string
4 effect string
5 tolerationSeconds int64 *

message ExactDeviceRequest
1 deviceClassName string !
2 selectors [].DeviceSelector
3 allocationMode string
4 count int64
5 adminAccess bool *
6 tolerations [].DeviceToleration
7 capacity .CapacityRequirements *
8 derivedAttributes [].DeviceDerivedAttribute

message ExtendedResourceRequest
1 capacity .CapacityRequirements *

message NetworkDeviceData
1 interfaceName string
2 ips []string
3 hardwareAddress string

message NodeAllocatableMapping
1 capacityKey string *
2 capacityMultiplier Quantity *
3 deviceMultiplier Quantity *

message NodeAllocatableOverhead
1 perPod Quantity *
2 perContainer Quantity *

message NodeAllocatableResource
3 mapping .NodeAllocatableMapping *
4 overhead .NodeAllocatableOverhead *

message NodeAllocatableResourceMapping
1 capacityKey string *
2 allocationMultiplier Quantity *

message OpaqueDeviceConfiguration
1 driver string !
2 parameters Raw !

message ResourceClaim
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !
3 status .ResourceClaimStatus !

message ResourceClaimConsumerReference
1 apiGroup string
3 resource string !
4 name string !
5 uid string !

message ResourceClaimSpec
1 devices .DeviceClaim !

message ResourceClaimStatus
1 allocation .AllocationResult *
2 reservedFor [].ResourceClaimConsumerReference
4 devices [].AllocatedDeviceStatus

message ResourceClaimTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimTemplateSpec !

message ResourceClaimTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !

message ResourcePool
1 name string !
2 generation int64 !
3 resourceSliceCount int64 !

message ResourceSlice
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceSliceSpec !

message ResourceSliceSpec
1 driver string !
2 pool .ResourcePool !
3 nodeName string *
4 nodeSelector v1.NodeSelector *
5 allNodes bool *
6 devices [].Device
7 perDeviceNodeSelection bool *
8 sharedCounters [].CounterSet
9 partitionTypeAttribute string *
10 skipNodeOperations []string
`,
  "resource.k8s.io/v1alpha1": `
message AllocationResult
1 resourceHandle string
2 availableOnNodes v1.NodeSelector *
3 shareable bool

message PodScheduling
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodSchedulingSpec !
3 status .PodSchedulingStatus !

message PodSchedulingSpec
1 selectedNode string
2 potentialNodes []string

message PodSchedulingStatus
1 resourceClaims [].ResourceClaimSchedulingStatus

message ResourceClaim
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !
3 status .ResourceClaimStatus !

message ResourceClaimConsumerReference
1 apiGroup string
3 resource string !
4 name string !
5 uid string !

message ResourceClaimParametersReference
1 apiGroup string
2 kind string !
3 name string !

message ResourceClaimSchedulingStatus
1 name string
2 unsuitableNodes []string

message ResourceClaimSpec
1 resourceClassName string !
2 parametersRef .ResourceClaimParametersReference *
3 allocationMode string

message ResourceClaimStatus
1 driverName string
2 allocation .AllocationResult *
3 reservedFor [].ResourceClaimConsumerReference
4 deallocationRequested bool

message ResourceClaimTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimTemplateSpec !

message ResourceClaimTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !

message ResourceClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 driverName string !
3 parametersRef .ResourceClassParametersReference *
4 suitableNodes v1.NodeSelector *

message ResourceClassParametersReference
1 apiGroup string
2 kind string !
3 name string !
4 namespace string
`,
  "resource.k8s.io/v1alpha2": `
message AllocationResult
1 resourceHandles [].ResourceHandle
2 availableOnNodes v1.NodeSelector *
3 shareable bool

message AllocationResultModel
1 namedResources .NamedResourcesAllocationResult *

message DriverAllocationResult
1 vendorRequestParameters Raw !
2 - .AllocationResultModel inline

message DriverRequests
1 driverName string
2 vendorParameters Raw !
3 requests [].ResourceRequest

message NamedResourcesAllocationResult
1 name string !

message NamedResourcesAttribute
1 name string !
2 - .NamedResourcesAttributeValue inline

message NamedResourcesAttributeValue
6 quantity Quantity *
2 bool bool *
7 int int64 *
8 intSlice .NamedResourcesIntSlice *
5 string string *
9 stringSlice .NamedResourcesStringSlice *
10 version string *

message NamedResourcesFilter
1 selector string !

message NamedResourcesInstance
1 name string !
2 attributes [].NamedResourcesAttribute

message NamedResourcesIntSlice
1 ints []int64 !

message NamedResourcesRequest
1 selector string !

message NamedResourcesResources
1 instances [].NamedResourcesInstance !

message NamedResourcesStringSlice
1 strings []string !

message PodSchedulingContext
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodSchedulingContextSpec !
3 status .PodSchedulingContextStatus !

message PodSchedulingContextSpec
1 selectedNode string
2 potentialNodes []string

message PodSchedulingContextStatus
1 resourceClaims [].ResourceClaimSchedulingStatus

message ResourceClaim
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !
3 status .ResourceClaimStatus !

message ResourceClaimConsumerReference
1 apiGroup string
3 resource string !
4 name string !
5 uid string !

message ResourceClaimParameters
1 metadata meta.k8s.io/v1.ObjectMeta !
2 generatedFrom .ResourceClaimParametersReference *
3 shareable bool
4 driverRequests [].DriverRequests

message ResourceClaimParametersReference
1 apiGroup string
2 kind string !
3 name string !

message ResourceClaimSchedulingStatus
1 name string
2 unsuitableNodes []string

message ResourceClaimSpec
1 resourceClassName string !
2 parametersRef .ResourceClaimParametersReference *
3 allocationMode string

message ResourceClaimStatus
1 driverName string
2 allocation .AllocationResult *
3 reservedFor [].ResourceClaimConsumerReference
4 deallocationRequested bool

message ResourceClaimTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimTemplateSpec !

message ResourceClaimTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !

message ResourceClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 driverName string !
3 parametersRef .ResourceClassParametersReference *
4 suitableNodes v1.NodeSelector *
5 structuredParameters bool *

message ResourceClassParameters
1 metadata meta.k8s.io/v1.ObjectMeta !
2 generatedFrom .ResourceClassParametersReference *
3 vendorParameters [].VendorParameters
4 filters [].ResourceFilter

message ResourceClassParametersReference
1 apiGroup string
2 kind string !
3 name string !
4 namespace string

message ResourceFilter
1 driverName string
2 - .ResourceFilterModel inline

message ResourceFilterModel
1 namedResources .NamedResourcesFilter *

message ResourceHandle
1 driverName string
2 data string
5 structuredData .StructuredResourceHandle *

message ResourceModel
1 namedResources .NamedResourcesResources *

message ResourceRequest
1 vendorParameters Raw !
2 - .ResourceRequestModel inline

message ResourceRequestModel
1 namedResources .NamedResourcesRequest *

message ResourceSlice
1 metadata meta.k8s.io/v1.ObjectMeta !
2 nodeName string
3 driverName string !
4 - .ResourceModel inline

message StructuredResourceHandle
1 vendorClassParameters Raw !
2 vendorClaimParameters Raw !
4 nodeName string
5 results [].DriverAllocationResult !

message VendorParameters
1 driverName string
2 parameters Raw !
`,
  "resource.k8s.io/v1alpha3": `
message AllocatedDeviceStatus
1 driver string !
2 pool string !
3 device string !
4 conditions []meta.k8s.io/v1.Condition !
5 data Raw *
6 networkData .NetworkDeviceData *

message AllocationResult
1 devices .DeviceAllocationResult !
3 nodeSelector v1.NodeSelector *
4 controller string

message BasicDevice
1 attributes map[.DeviceAttribute]
2 capacity map[Quantity]
3 consumesCounters [].DeviceCounterConsumption
4 nodeName string *
5 nodeSelector v1.NodeSelector *
6 allNodes bool *
7 taints [].DeviceTaint

message CELDeviceSelector
1 expression string !

message Counter
1 value Quantity !

message CounterSet
1 name string !
2 counters map[.Counter]

message Device
1 name string !
2 basic .BasicDevice *

message DeviceAllocationConfiguration
1 source string !
2 requests []string
3 - .DeviceConfiguration inline

message DeviceAllocationResult
1 results [].DeviceRequestAllocationResult
2 config [].DeviceAllocationConfiguration

message DeviceAttribute
2 int int64 *
3 bool bool *
4 string string *
5 version string *

message DeviceClaim
1 requests [].DeviceRequest !
2 constraints [].DeviceConstraint
3 config [].DeviceClaimConfiguration

message DeviceClaimConfiguration
1 requests []string
2 - .DeviceConfiguration inline

message DeviceClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeviceClassSpec !

message DeviceClassConfiguration
1 - .DeviceConfiguration inline

message DeviceClassSpec
1 selectors [].DeviceSelector
2 config [].DeviceClassConfiguration
3 suitableNodes v1.NodeSelector *

message DeviceConfiguration
1 opaque .OpaqueDeviceConfiguration *

message DeviceConstraint
1 requests []string
2 matchAttribute string *

message DeviceCounterConsumption
1 counterSet string !
2 counters map[.Counter]

message DeviceRequest
1 name string !
2 deviceClassName string !
3 selectors [].DeviceSelector
4 allocationMode string
5 count int64
6 adminAccess bool *
7 firstAvailable [].DeviceSubRequest
8 tolerations [].DeviceToleration

message DeviceRequestAllocationResult
1 request string !
2 driver string !
3 pool string !
4 device string !
5 adminAccess bool *
6 tolerations [].DeviceToleration

message DeviceSelector
1 cel .CELDeviceSelector *

message DeviceSubRequest
1 name string !
2 deviceClassName string !
3 selectors [].DeviceSelector
4 allocationMode string
5 count int64
7 tolerations [].DeviceToleration

message DeviceTaint
1 key string !
2 value string
3 effect string !
4 timeAdded Time *

message DeviceTaintRule
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeviceTaintRuleSpec !
3 status .DeviceTaintRuleStatus *

message DeviceTaintRuleSpec
1 deviceSelector .DeviceTaintSelector *
2 taint .DeviceTaint !

message DeviceTaintRuleStatus
1 conditions []meta.k8s.io/v1.Condition

message DeviceTaintSelector
2 driver string *
3 pool string *
4 device string *
6 all bool *
1 deviceClassName string *
5 selectors [].DeviceSelector

message DeviceToleration
1 key string
2 operator string
3 value string
4 effect string
5 tolerationSeconds int64 *

message NetworkDeviceData
1 interfaceName string
2 ips []string
3 hardwareAddress string

message OpaqueDeviceConfiguration
1 driver string !
2 parameters Raw !

message PartitionTypeStatus
4 attribute string
1 type string
2 total int32 *
3 allocatable int32 *

message PodSchedulingContext
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodSchedulingContextSpec !
3 status .PodSchedulingContextStatus !

message PodSchedulingContextSpec
1 selectedNode string
2 potentialNodes []string

message PodSchedulingContextStatus
1 resourceClaims [].ResourceClaimSchedulingStatus

message PoolStatus
1 driver string
2 poolName string
9 generation int64 !
8 resourceSliceCount int32 *
4 totalDevices int32 *
5 allocatedDevices int32 *
6 availableDevices int32 *
7 unavailableDevices int32 *
3 nodeName string *
10 validationError string *
11 partitionSummary [].PartitionTypeStatus
13 shareableSummary .ShareableSummaryStatus *

message ResourceClaim
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !
3 status .ResourceClaimStatus !

message ResourceClaimConsumerReference
1 apiGroup string
3 resource string !
4 name string !
5 uid string !

message ResourceClaimSchedulingStatus
1 name string !
2 unsuitableNodes []string

message ResourceClaimSpec
1 devices .DeviceClaim !
2 controller string

message ResourceClaimStatus
1 allocation .AllocationResult *
2 reservedFor [].ResourceClaimConsumerReference
4 devices [].AllocatedDeviceStatus
3 deallocationRequested bool

message ResourceClaimTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimTemplateSpec !

message ResourceClaimTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !

message ResourcePool
1 name string !
2 generation int64 !
3 resourceSliceCount int64 !

message ResourcePoolStatusRequest
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourcePoolStatusRequestSpec !
3 status .ResourcePoolStatusRequestStatus *

message ResourcePoolStatusRequestSpec
1 driver string !
2 poolName string *
3 limit int32 *
4 defaultPartitionTypeAttribute string *

message ResourcePoolStatusRequestStatus
6 poolCount int32 *
2 pools [].PoolStatus
3 conditions []meta.k8s.io/v1.Condition

message ResourceSlice
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceSliceSpec !

message ResourceSliceSpec
1 driver string !
2 pool .ResourcePool !
3 nodeName string
4 nodeSelector v1.NodeSelector *
5 allNodes bool
6 devices [].Device !
7 perDeviceNodeSelection bool *
8 sharedCounters [].CounterSet

message ShareableCapacityStatus
1 name string
2 total Quantity *
3 consumed Quantity *
4 available Quantity *

message ShareableSummaryStatus
1 fullyAvailableDevices int32 *
2 partiallyAvailableDevices int32 *
3 capacity [].ShareableCapacityStatus
`,
  "resource.k8s.io/v1beta1": `
message AllocatedDeviceStatus
1 driver string !
2 pool string !
3 device string !
7 shareID string *
4 conditions []meta.k8s.io/v1.Condition !
5 data Raw *
6 networkData .NetworkDeviceData *

message AllocationResult
1 devices .DeviceAllocationResult !
3 nodeSelector v1.NodeSelector *
5 allocationTimestamp Time *

message BasicDevice
1 attributes map[.DeviceAttribute]
2 capacity map[.DeviceCapacity]
3 consumesCounters [].DeviceCounterConsumption
4 nodeName string *
5 nodeSelector v1.NodeSelector *
6 allNodes bool *
7 taints [].DeviceTaint
8 bindsToNode bool *
9 bindingConditions []string
10 bindingFailureConditions []string
11 allowMultipleAllocations bool *
14 nodeAllocatableResources map[.NodeAllocatableResource]
12 nodeAllocatableResourceMappings map[.NodeAllocatableResourceMapping]

message CELDeviceSelector
1 expression string !

message CapacityRequestPolicy
1 default Quantity * !
3 validValues []Quantity
4 validRange .CapacityRequestPolicyRange *

message CapacityRequestPolicyRange
1 min Quantity *
2 max Quantity *
3 step Quantity *

message CapacityRequirements
1 requests map[Quantity]

message Counter
1 value Quantity !
2 consumptionPolicy .CapacityRequestPolicy *

message CounterRequirement
1 value Quantity *
2 valueFrom .CounterValueFrom *

message CounterSet
1 name string !
2 counters map[.Counter]

message CounterSetConsumption
1 counterSet string !
2 counters map[Quantity] !

message CounterValueFrom
1 capacityName string !

message Device
1 name string !
2 basic .BasicDevice *

message DeviceAllocationConfiguration
1 source string !
2 requests []string
3 - .DeviceConfiguration inline

message DeviceAllocationResult
1 results [].DeviceRequestAllocationResult
2 config [].DeviceAllocationConfiguration

message DeviceAttribute
2 int int64 *
3 bool bool *
4 string string *
5 version string *
6 ints []int64
7 bools []bool
8 strings []string
9 versions []string

message DeviceCapacity
1 value Quantity !
2 requestPolicy .CapacityRequestPolicy *

message DeviceClaim
1 requests [].DeviceRequest !
2 constraints [].DeviceConstraint
3 config [].DeviceClaimConfiguration

message DeviceClaimConfiguration
1 requests []string
2 - .DeviceConfiguration inline

message DeviceClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeviceClassSpec !

message DeviceClassConfiguration
1 - .DeviceConfiguration inline

message DeviceClassSpec
1 selectors [].DeviceSelector
2 config [].DeviceClassConfiguration
4 extendedResourceName string *
5 extendedResourceRequest .ExtendedResourceRequest *

message DeviceConfiguration
1 opaque .OpaqueDeviceConfiguration *

message DeviceConstraint
1 requests []string
2 matchAttribute string *
3 distinctAttribute string *

message DeviceCounterConsumption
1 counterSet string !
2 counters map[.CounterRequirement]
3 compatibilityGroups []string

message DeviceDerivedAttribute
1 name string !
2 expression string !

message DeviceRequest
1 name string !
2 deviceClassName string !
3 selectors [].DeviceSelector
4 allocationMode string
5 count int64
6 adminAccess bool *
7 firstAvailable [].DeviceSubRequest
8 tolerations [].DeviceToleration
9 capacity .CapacityRequirements *
10 derivedAttributes [].DeviceDerivedAttribute

message DeviceRequestAllocationResult
1 request string !
2 driver string !
3 pool string !
4 device string !
5 adminAccess bool *
6 tolerations [].DeviceToleration
7 bindingConditions []string
8 bindingFailureConditions []string
9 shareID string *
10 consumedCapacity map[Quantity]
11 skipNodeOperations []string
12 consumedCounters [].CounterSetConsumption

message DeviceSelector
1 cel .CELDeviceSelector *

message DeviceSubRequest
1 name string !
2 deviceClassName string !
3 selectors [].DeviceSelector
4 allocationMode string
5 count int64
7 tolerations [].DeviceToleration
8 capacity .CapacityRequirements *
9 derivedAttributes [].DeviceDerivedAttribute

message DeviceTaint
1 key string !
2 value string
3 effect string !
4 timeAdded Time *

message DeviceToleration
1 key string
2 operator string
3 value string
4 effect string
5 tolerationSeconds int64 *

message ExtendedResourceRequest
1 capacity .CapacityRequirements *

message NetworkDeviceData
1 interfaceName string
2 ips []string
3 hardwareAddress string

message NodeAllocatableMapping
1 capacityKey string *
2 capacityMultiplier Quantity *
3 deviceMultiplier Quantity *

message NodeAllocatableOverhead
1 perPod Quantity *
2 perContainer Quantity *

message NodeAllocatableResource
3 mapping .NodeAllocatableMapping *
4 overhead .NodeAllocatableOverhead *

message NodeAllocatableResourceMapping
1 capacityKey string *
2 allocationMultiplier Quantity *

message OpaqueDeviceConfiguration
1 driver string !
2 parameters Raw !

message ResourceClaim
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !
3 status .ResourceClaimStatus !

message ResourceClaimConsumerReference
1 apiGroup string
3 resource string !
4 name string !
5 uid string !

message ResourceClaimSpec
1 devices .DeviceClaim !

message ResourceClaimStatus
1 allocation .AllocationResult *
2 reservedFor [].ResourceClaimConsumerReference
4 devices [].AllocatedDeviceStatus

message ResourceClaimTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimTemplateSpec !

message ResourceClaimTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !

message ResourcePool
1 name string !
2 generation int64 !
3 resourceSliceCount int64 !

message ResourceSlice
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceSliceSpec !

message ResourceSliceSpec
1 driver string !
2 pool .ResourcePool !
3 nodeName string
4 nodeSelector v1.NodeSelector *
5 allNodes bool
6 devices [].Device
7 perDeviceNodeSelection bool *
8 sharedCounters [].CounterSet
9 partitionTypeAttribute string *
10 skipNodeOperations []string
`,
  "resource.k8s.io/v1beta2": `
message AllocatedDeviceStatus
1 driver string !
2 pool string !
3 device string !
7 shareID string *
4 conditions []meta.k8s.io/v1.Condition !
5 data Raw *
6 networkData .NetworkDeviceData *

message AllocationResult
1 devices .DeviceAllocationResult !
3 nodeSelector v1.NodeSelector *
5 allocationTimestamp Time *

message CELDeviceSelector
1 expression string !

message CapacityRequestPolicy
1 default Quantity * !
3 validValues []Quantity
4 validRange .CapacityRequestPolicyRange *

message CapacityRequestPolicyRange
1 min Quantity *
2 max Quantity *
3 step Quantity *

message CapacityRequirements
1 requests map[Quantity]

message Counter
1 value Quantity !
2 consumptionPolicy .CapacityRequestPolicy *

message CounterRequirement
1 value Quantity *
2 valueFrom .CounterValueFrom *

message CounterSet
1 name string !
2 counters map[.Counter]

message CounterSetConsumption
1 counterSet string !
2 counters map[Quantity] !

message CounterValueFrom
1 capacityName string !

message Device
1 name string !
2 attributes map[.DeviceAttribute]
3 capacity map[.DeviceCapacity]
4 consumesCounters [].DeviceCounterConsumption
5 nodeName string *
6 nodeSelector v1.NodeSelector *
7 allNodes bool *
8 taints [].DeviceTaint
9 bindsToNode bool *
10 bindingConditions []string
11 bindingFailureConditions []string
12 allowMultipleAllocations bool *
14 nodeAllocatableResources map[.NodeAllocatableResource]
13 nodeAllocatableResourceMappings map[.NodeAllocatableResourceMapping]

message DeviceAllocationConfiguration
1 source string !
2 requests []string
3 - .DeviceConfiguration inline

message DeviceAllocationResult
1 results [].DeviceRequestAllocationResult
2 config [].DeviceAllocationConfiguration

message DeviceAttribute
2 int int64 *
3 bool bool *
4 string string *
5 version string *
6 ints []int64
7 bools []bool
8 strings []string
9 versions []string

message DeviceCapacity
1 value Quantity !
2 requestPolicy .CapacityRequestPolicy *

message DeviceClaim
1 requests [].DeviceRequest !
2 constraints [].DeviceConstraint
3 config [].DeviceClaimConfiguration

message DeviceClaimConfiguration
1 requests []string
2 - .DeviceConfiguration inline

message DeviceClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeviceClassSpec !

message DeviceClassConfiguration
1 - .DeviceConfiguration inline

message DeviceClassSpec
1 selectors [].DeviceSelector
2 config [].DeviceClassConfiguration
4 extendedResourceName string *
5 extendedResourceRequest .ExtendedResourceRequest *

message DeviceConfiguration
1 opaque .OpaqueDeviceConfiguration *

message DeviceConstraint
1 requests []string
2 matchAttribute string *
3 distinctAttribute string *

message DeviceCounterConsumption
1 counterSet string !
2 counters map[.CounterRequirement]
3 compatibilityGroups []string

message DeviceDerivedAttribute
1 name string !
2 expression string !

message DeviceRequest
1 name string !
2 exactly .ExactDeviceRequest *
3 firstAvailable [].DeviceSubRequest

message DeviceRequestAllocationResult
1 request string !
2 driver string !
3 pool string !
4 device string !
5 adminAccess bool *
6 tolerations [].DeviceToleration
7 bindingConditions []string
8 bindingFailureConditions []string
9 shareID string *
10 consumedCapacity map[Quantity]
11 skipNodeOperations []string
12 consumedCounters [].CounterSetConsumption

message DeviceSelector
1 cel .CELDeviceSelector *

message DeviceSubRequest
1 name string !
2 deviceClassName string !
3 selectors [].DeviceSelector
4 allocationMode string
5 count int64
6 tolerations [].DeviceToleration
7 capacity .CapacityRequirements *
8 derivedAttributes [].DeviceDerivedAttribute

message DeviceTaint
1 key string !
2 value string
3 effect string !
4 timeAdded Time *

message DeviceTaintRule
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .DeviceTaintRuleSpec !
3 status .DeviceTaintRuleStatus !

message DeviceTaintRuleSpec
1 deviceSelector .DeviceTaintSelector *
2 taint .DeviceTaint !

message DeviceTaintRuleStatus
1 conditions []meta.k8s.io/v1.Condition

message DeviceTaintSelector
2 driver string *
3 pool string *
4 device string *
6 all bool *

message DeviceToleration
1 key string
2 operator string
3 value string
4 effect string
5 tolerationSeconds int64 *

message ExactDeviceRequest
1 deviceClassName string !
2 selectors [].DeviceSelector
3 allocationMode string
4 count int64
5 adminAccess bool *
6 tolerations [].DeviceToleration
7 capacity .CapacityRequirements *
8 derivedAttributes [].DeviceDerivedAttribute

message ExtendedResourceRequest
1 capacity .CapacityRequirements *

message NetworkDeviceData
1 interfaceName string
2 ips []string
3 hardwareAddress string

message NodeAllocatableMapping
1 capacityKey string *
2 capacityMultiplier Quantity *
3 deviceMultiplier Quantity *

message NodeAllocatableOverhead
1 perPod Quantity *
2 perContainer Quantity *

message NodeAllocatableResource
3 mapping .NodeAllocatableMapping *
4 overhead .NodeAllocatableOverhead *

message NodeAllocatableResourceMapping
1 capacityKey string *
2 allocationMultiplier Quantity *

message OpaqueDeviceConfiguration
1 driver string !
2 parameters Raw !

message ResourceClaim
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !
3 status .ResourceClaimStatus !

message ResourceClaimConsumerReference
1 apiGroup string
3 resource string !
4 name string !
5 uid string !

message ResourceClaimSpec
1 devices .DeviceClaim !

message ResourceClaimStatus
1 allocation .AllocationResult *
2 reservedFor [].ResourceClaimConsumerReference
4 devices [].AllocatedDeviceStatus

message ResourceClaimTemplate
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimTemplateSpec !

message ResourceClaimTemplateSpec
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceClaimSpec !

message ResourcePool
1 name string !
2 generation int64 !
3 resourceSliceCount int64 !

message ResourceSlice
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .ResourceSliceSpec !

message ResourceSliceSpec
1 driver string !
2 pool .ResourcePool !
3 nodeName string *
4 nodeSelector v1.NodeSelector *
5 allNodes bool *
6 devices [].Device
7 perDeviceNodeSelection bool *
8 sharedCounters [].CounterSet
9 partitionTypeAttribute string *
10 skipNodeOperations []string
`,
  "scheduling.k8s.io/v1": `
message PriorityClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 value int32 !
3 globalDefault bool
4 description string
5 preemptionPolicy string *

message WorkloadCompositePodGroupAllDisruptionMode

message WorkloadCompositePodGroupBasicSchedulingPolicy

message WorkloadCompositePodGroupDisruptionMode
1 single .WorkloadCompositePodGroupSingleDisruptionMode *
2 all .WorkloadCompositePodGroupAllDisruptionMode *

message WorkloadCompositePodGroupGangSchedulingPolicy
1 minGroupCount int32 *

message WorkloadCompositePodGroupSchedulingConstraints
1 topology [].WorkloadTopologyConstraint

message WorkloadCompositePodGroupSchedulingPolicy
1 basic .WorkloadCompositePodGroupBasicSchedulingPolicy *
2 gang .WorkloadCompositePodGroupGangSchedulingPolicy *

message WorkloadCompositePodGroupSingleDisruptionMode

message WorkloadPodGroupAllDisruptionMode

message WorkloadPodGroupBasicSchedulingPolicy

message WorkloadPodGroupDisruptionMode
1 single .WorkloadPodGroupSingleDisruptionMode *
2 all .WorkloadPodGroupAllDisruptionMode *

message WorkloadPodGroupGangSchedulingPolicy
1 minCount int32 *

message WorkloadPodGroupResourceClaim
1 name string !
2 resourceClaimName string *
3 resourceClaimTemplateName string *

message WorkloadPodGroupSchedulingConstraints
1 topology [].WorkloadTopologyConstraint

message WorkloadPodGroupSchedulingPolicy
1 basic .WorkloadPodGroupBasicSchedulingPolicy *
2 gang .WorkloadPodGroupGangSchedulingPolicy *

message WorkloadPodGroupSingleDisruptionMode

message WorkloadTopologyConstraint
1 key string !
`,
  "scheduling.k8s.io/v1alpha1": `
message BasicSchedulingPolicy

message GangSchedulingPolicy
1 minCount int32 !

message PodGroup
1 name string !
3 policy .PodGroupPolicy !

message PodGroupPolicy
2 basic .BasicSchedulingPolicy *
3 gang .GangSchedulingPolicy *

message PriorityClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 value int32 !
3 globalDefault bool
4 description string
5 preemptionPolicy string *

message TypedLocalObjectReference
1 apiGroup string
2 kind string !
3 name string !

message Workload
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .WorkloadSpec !

message WorkloadSpec
1 controllerRef .TypedLocalObjectReference *
2 podGroups [].PodGroup !
`,
  "scheduling.k8s.io/v1alpha2": `
message BasicSchedulingPolicy

message GangSchedulingPolicy
1 minCount int32 !

message PodGroup
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodGroupSpec !
3 status .PodGroupStatus !

message PodGroupResourceClaim
1 name string !
2 resourceClaimName string *
3 resourceClaimTemplateName string *

message PodGroupResourceClaimStatus
1 name string !
2 resourceClaimName string *

message PodGroupSchedulingConstraints
1 topology [].TopologyConstraint

message PodGroupSchedulingPolicy
1 basic .BasicSchedulingPolicy *
2 gang .GangSchedulingPolicy *

message PodGroupSpec
1 podGroupTemplateRef .PodGroupTemplateReference * !
2 schedulingPolicy .PodGroupSchedulingPolicy !
3 schedulingConstraints .PodGroupSchedulingConstraints *
4 resourceClaims [].PodGroupResourceClaim
5 disruptionMode string *
6 priorityClassName string
7 priority int32 *

message PodGroupStatus
1 conditions []meta.k8s.io/v1.Condition
2 resourceClaimStatuses [].PodGroupResourceClaimStatus

message PodGroupTemplate
1 name string !
2 schedulingPolicy .PodGroupSchedulingPolicy !
3 schedulingConstraints .PodGroupSchedulingConstraints * !
4 resourceClaims [].PodGroupResourceClaim
5 disruptionMode string *
6 priorityClassName string
7 priority int32 *

message PodGroupTemplateReference
1 workload .WorkloadPodGroupTemplateReference * !

message TopologyConstraint
1 key string !

message TypedLocalObjectReference
1 apiGroup string
2 kind string !
3 name string !

message Workload
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .WorkloadSpec !

message WorkloadPodGroupTemplateReference
1 workloadName string !
2 podGroupTemplateName string !

message WorkloadSpec
1 controllerRef .TypedLocalObjectReference *
2 podGroupTemplates [].PodGroupTemplate !
`,
  "scheduling.k8s.io/v1alpha3": `
message AllCompositeDisruptionMode

message AllDisruptionMode

message BasicSchedulingPolicy

message CompositeBasicSchedulingPolicy

message CompositeDisruptionMode
1 single .SingleCompositeDisruptionMode *
2 all .AllCompositeDisruptionMode *

message CompositeGangSchedulingPolicy
1 minGroupCount int32 !

message CompositePodGroup
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CompositePodGroupSpec !
3 status .CompositePodGroupStatus !

message CompositePodGroupSchedulingConstraints
1 topology [].TopologyConstraint

message CompositePodGroupSchedulingPolicy
1 basic .CompositeBasicSchedulingPolicy *
2 gang .CompositeGangSchedulingPolicy *

message CompositePodGroupSpec
1 parentCompositePodGroupName string *
2 workloadRef .WorkloadReference * !
3 schedulingPolicy .CompositePodGroupSchedulingPolicy !
4 schedulingConstraints .CompositePodGroupSchedulingConstraints *
5 disruptionMode .CompositeDisruptionMode *
6 priorityClassName string
7 priority int32 *
8 preemptionPolicy string *

message CompositePodGroupStatus
1 conditions []meta.k8s.io/v1.Condition

message CompositePodGroupTemplate
1 name string !
2 schedulingPolicy .CompositePodGroupSchedulingPolicy !
3 schedulingConstraints .CompositePodGroupSchedulingConstraints *
4 disruptionMode .CompositeDisruptionMode *
5 priorityClassName string
6 priority int32 *
7 preemptionPolicy string *
8 podGroupTemplates [].PodGroupTemplate
9 compositePodGroupTemplates [].CompositePodGroupTemplate

message DisruptionMode
1 single .SingleDisruptionMode *
2 all .AllDisruptionMode *

message GangSchedulingPolicy
1 minCount int32 !

message PodGroup
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodGroupSpec !
3 status .PodGroupStatus !

message PodGroupResourceClaim
1 name string !
2 resourceClaimName string *
3 resourceClaimTemplateName string *

message PodGroupResourceClaimStatus
1 name string !
2 resourceClaimName string *

message PodGroupSchedulingConstraints
1 topology [].TopologyConstraint

message PodGroupSchedulingPolicy
1 basic .BasicSchedulingPolicy *
2 gang .GangSchedulingPolicy *

message PodGroupSpec
1 parentCompositePodGroupName string *
2 workloadRef .WorkloadReference *
3 schedulingPolicy .PodGroupSchedulingPolicy !
4 schedulingConstraints .PodGroupSchedulingConstraints *
5 resourceClaims [].PodGroupResourceClaim
6 disruptionMode .DisruptionMode *
7 priorityClassName string
8 priority int32 *
9 preemptionPolicy string *

message PodGroupStatus
1 conditions []meta.k8s.io/v1.Condition
2 resourceClaimStatuses [].PodGroupResourceClaimStatus

message PodGroupTemplate
1 name string !
2 schedulingPolicy .PodGroupSchedulingPolicy !
3 schedulingConstraints .PodGroupSchedulingConstraints * !
4 resourceClaims [].PodGroupResourceClaim
5 disruptionMode .DisruptionMode *
6 priorityClassName string
7 priority int32 *
8 preemptionPolicy string *

message SingleCompositeDisruptionMode

message SingleDisruptionMode

message TopologyConstraint
1 key string !

message TypedLocalObjectReference
1 apiGroup string
2 kind string !
3 name string !

message Workload
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .WorkloadSpec !

message WorkloadCompositePodGroupAllDisruptionMode

message WorkloadCompositePodGroupBasicSchedulingPolicy

message WorkloadCompositePodGroupDisruptionMode
1 single .WorkloadCompositePodGroupSingleDisruptionMode *
2 all .WorkloadCompositePodGroupAllDisruptionMode *

message WorkloadCompositePodGroupGangSchedulingPolicy
1 minGroupCount int32 *

message WorkloadCompositePodGroupSchedulingConstraints
1 topology [].TopologyConstraint

message WorkloadCompositePodGroupSchedulingPolicy
1 basic .WorkloadCompositePodGroupBasicSchedulingPolicy *
2 gang .WorkloadCompositePodGroupGangSchedulingPolicy *

message WorkloadCompositePodGroupSingleDisruptionMode

message WorkloadPodGroupAllDisruptionMode

message WorkloadPodGroupBasicSchedulingPolicy

message WorkloadPodGroupDisruptionMode
1 single .WorkloadPodGroupSingleDisruptionMode *
2 all .WorkloadPodGroupAllDisruptionMode *

message WorkloadPodGroupGangSchedulingPolicy
1 minCount int32 *

message WorkloadPodGroupResourceClaim
1 name string !
2 resourceClaimName string *
3 resourceClaimTemplateName string *

message WorkloadPodGroupSchedulingConstraints
1 topology [].TopologyConstraint

message WorkloadPodGroupSchedulingPolicy
1 basic .WorkloadPodGroupBasicSchedulingPolicy *
2 gang .WorkloadPodGroupGangSchedulingPolicy *

message WorkloadPodGroupSingleDisruptionMode

message WorkloadReference
1 workloadName string !
2 templateName string !

message WorkloadSpec
1 controllerRef .TypedLocalObjectReference *
2 podGroupTemplates [].PodGroupTemplate !
3 compositePodGroupTemplates [].CompositePodGroupTemplate
`,
  "scheduling.k8s.io/v1beta1": `
message AllCompositeDisruptionMode

message AllDisruptionMode

message BasicSchedulingPolicy

message CompositeBasicSchedulingPolicy

message CompositeDisruptionMode
1 single .SingleCompositeDisruptionMode *
2 all .AllCompositeDisruptionMode *

message CompositeGangSchedulingPolicy
1 minGroupCount int32 !

message CompositePodGroup
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CompositePodGroupSpec !
3 status .CompositePodGroupStatus !

message CompositePodGroupSchedulingConstraints
1 topology [].TopologyConstraint

message CompositePodGroupSchedulingPolicy
1 basic .CompositeBasicSchedulingPolicy *
2 gang .CompositeGangSchedulingPolicy *

message CompositePodGroupSpec
1 parentCompositePodGroupName string *
2 workloadRef .WorkloadReference * !
3 schedulingPolicy .CompositePodGroupSchedulingPolicy !
4 schedulingConstraints .CompositePodGroupSchedulingConstraints *
5 disruptionMode .CompositeDisruptionMode *
6 priorityClassName string
7 priority int32 *
8 preemptionPolicy string *

message CompositePodGroupStatus
1 conditions []meta.k8s.io/v1.Condition

message CompositePodGroupTemplate
1 name string !
2 schedulingPolicy .CompositePodGroupSchedulingPolicy !
3 schedulingConstraints .CompositePodGroupSchedulingConstraints *
4 disruptionMode .CompositeDisruptionMode *
5 priorityClassName string
6 priority int32 *
7 preemptionPolicy string *
8 podGroupTemplates [].PodGroupTemplate
9 compositePodGroupTemplates [].CompositePodGroupTemplate

message DisruptionMode
1 single .SingleDisruptionMode *
2 all .AllDisruptionMode *

message GangSchedulingPolicy
1 minCount int32 !

message PodGroup
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodGroupSpec !
3 status .PodGroupStatus !

message PodGroupResourceClaim
1 name string !
2 resourceClaimName string *
3 resourceClaimTemplateName string *

message PodGroupResourceClaimStatus
1 name string !
2 resourceClaimName string *

message PodGroupSchedulingConstraints
1 topology [].TopologyConstraint

message PodGroupSchedulingPolicy
1 basic .BasicSchedulingPolicy *
2 gang .GangSchedulingPolicy *

message PodGroupSpec
1 parentCompositePodGroupName string *
2 workloadRef .WorkloadReference *
3 schedulingPolicy .PodGroupSchedulingPolicy !
4 schedulingConstraints .PodGroupSchedulingConstraints *
5 resourceClaims [].PodGroupResourceClaim
6 disruptionMode .DisruptionMode *
7 priorityClassName string
8 priority int32 *
9 preemptionPolicy string *

message PodGroupStatus
1 conditions []meta.k8s.io/v1.Condition
2 resourceClaimStatuses [].PodGroupResourceClaimStatus

message PodGroupTemplate
1 name string !
2 schedulingPolicy .PodGroupSchedulingPolicy !
3 schedulingConstraints .PodGroupSchedulingConstraints * !
4 resourceClaims [].PodGroupResourceClaim
5 disruptionMode .DisruptionMode *
6 priorityClassName string
7 priority int32 *
8 preemptionPolicy string *

message PriorityClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 value int32 !
3 globalDefault bool
4 description string
5 preemptionPolicy string *

message SingleCompositeDisruptionMode

message SingleDisruptionMode

message TopologyConstraint
1 key string !

message TypedLocalObjectReference
1 apiGroup string
2 kind string !
3 name string !

message Workload
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .WorkloadSpec !

message WorkloadReference
1 workloadName string !
2 templateName string !

message WorkloadSpec
1 controllerRef .TypedLocalObjectReference *
2 podGroupTemplates [].PodGroupTemplate !
3 compositePodGroupTemplates [].CompositePodGroupTemplate
`,
  "settings.k8s.io/v1alpha1": `
message PodPreset
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .PodPresetSpec !

message PodPresetSpec
1 selector meta.k8s.io/v1.LabelSelector !
2 env []v1.EnvVar
3 envFrom []v1.EnvFromSource
4 volumes []v1.Volume
5 volumeMounts []v1.VolumeMount
`,
  "storage.k8s.io/v1": `
message CSIDriver
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CSIDriverSpec !

message CSIDriverSpec
1 attachRequired bool *
2 podInfoOnMount bool *
3 volumeLifecycleModes []string
4 storageCapacity bool *
5 fsGroupPolicy string *
6 tokenRequests [].TokenRequest
7 requiresRepublish bool *
8 seLinuxMount bool *
9 nodeAllocatableUpdatePeriodSeconds int64 *
10 serviceAccountTokenInSecrets bool *
11 preventPodSchedulingIfMissing bool *

message CSINode
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CSINodeSpec !
3 status .CSINodeStatus *

message CSINodeDriver
1 name string !
2 nodeID string !
3 topologyKeys []string !
4 allocatable .VolumeNodeResources *

message CSINodeDriverRegistration
1 name string !
2 nodeID string !

message CSINodeSpec
1 drivers [].CSINodeDriver !
2 driverRegistrations [].CSINodeDriverRegistration

message CSINodeStatus
1 storageHealth [].StorageHealth

message CSIStorageCapacity
1 metadata meta.k8s.io/v1.ObjectMeta !
2 nodeTopology meta.k8s.io/v1.LabelSelector *
3 storageClassName string !
4 capacity Quantity *
5 maximumVolumeSize Quantity *

message StorageClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 provisioner string !
3 parameters map[string]
4 reclaimPolicy string *
5 mountOptions []string
6 allowVolumeExpansion bool *
7 volumeBindingMode string *
8 allowedTopologies []v1.TopologySelectorTerm

message StorageHealth
1 name string !
2 healthConditions [].StorageHealthCondition

message StorageHealthCondition
1 status string !
2 reason string !
3 message string
4 accessMode string *
5 volumeMode string *
6 lastTransitionTime Time !

message TokenRequest
1 audience string !
2 expirationSeconds int64 *

message VolumeAttachment
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .VolumeAttachmentSpec !
3 status .VolumeAttachmentStatus !

message VolumeAttachmentSource
1 persistentVolumeName string *
2 inlineVolumeSpec v1.PersistentVolumeSpec *

message VolumeAttachmentSpec
1 attacher string !
2 source .VolumeAttachmentSource !
3 nodeName string !

message VolumeAttachmentStatus
1 attached bool !
2 attachmentMetadata map[string]
3 attachError .VolumeError *
4 detachError .VolumeError *

message VolumeAttributesClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 driverName string !
3 parameters map[string]

message VolumeError
1 time Time !
2 message string
3 errorCode int32 *

message VolumeNodeResources
1 count int32 *
`,
  "storage.k8s.io/v1alpha1": `
message CSIStorageCapacity
1 metadata meta.k8s.io/v1.ObjectMeta !
2 nodeTopology meta.k8s.io/v1.LabelSelector *
3 storageClassName string !
4 capacity Quantity *
5 maximumVolumeSize Quantity *

message VolumeAttachment
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .VolumeAttachmentSpec !
3 status .VolumeAttachmentStatus !

message VolumeAttachmentSource
1 persistentVolumeName string *
2 inlineVolumeSpec v1.PersistentVolumeSpec *

message VolumeAttachmentSpec
1 attacher string !
2 source .VolumeAttachmentSource !
3 nodeName string !

message VolumeAttachmentStatus
1 attached bool !
2 attachmentMetadata map[string]
3 attachError .VolumeError *
4 detachError .VolumeError *

message VolumeAttributesClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 driverName string !
3 parameters map[string]

message VolumeError
1 time Time !
2 message string
3 errorCode int32 *
`,
  "storage.k8s.io/v1beta1": `
message CSIDriver
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CSIDriverSpec !

message CSIDriverSpec
1 attachRequired bool *
2 podInfoOnMount bool *
3 volumeLifecycleModes []string
4 storageCapacity bool *
5 fsGroupPolicy string *
6 tokenRequests [].TokenRequest
7 requiresRepublish bool *
8 seLinuxMount bool *
9 nodeAllocatableUpdatePeriodSeconds int64 *
10 serviceAccountTokenInSecrets bool *
11 preventPodSchedulingIfMissing bool *

message CSINode
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .CSINodeSpec !
3 status .CSINodeStatus *

message CSINodeDriver
1 name string !
2 nodeID string !
3 topologyKeys []string !
4 allocatable .VolumeNodeResources *

message CSINodeDriverRegistration
1 name string !
2 nodeID string !

message CSINodeSpec
1 drivers [].CSINodeDriver !
2 driverRegistrations [].CSINodeDriverRegistration

message CSINodeStatus
1 storageHealth [].StorageHealth

message CSIStorageCapacity
1 metadata meta.k8s.io/v1.ObjectMeta !
2 nodeTopology meta.k8s.io/v1.LabelSelector *
3 storageClassName string !
4 capacity Quantity *
5 maximumVolumeSize Quantity *

message StorageClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 provisioner string !
3 parameters map[string]
4 reclaimPolicy string *
5 mountOptions []string
6 allowVolumeExpansion bool *
7 volumeBindingMode string *
8 allowedTopologies []v1.TopologySelectorTerm

message StorageHealth
1 name string !
2 healthConditions [].StorageHealthCondition

message StorageHealthCondition
1 status string !
2 reason string !
3 message string
4 accessMode string *
5 volumeMode string *
6 lastTransitionTime Time !

message TokenRequest
1 audience string !
2 expirationSeconds int64 *

message VolumeAttachment
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .VolumeAttachmentSpec !
3 status .VolumeAttachmentStatus !

message VolumeAttachmentSource
1 persistentVolumeName string *
2 inlineVolumeSpec v1.PersistentVolumeSpec *

message VolumeAttachmentSpec
1 attacher string !
2 source .VolumeAttachmentSource !
3 nodeName string !

message VolumeAttachmentStatus
1 attached bool !
2 attachmentMetadata map[string]
3 attachError .VolumeError *
4 detachError .VolumeError *

message VolumeAttributesClass
1 metadata meta.k8s.io/v1.ObjectMeta !
2 driverName string !
3 parameters map[string]

message VolumeError
1 time Time !
2 message string
3 errorCode int32 *

message VolumeNodeResources
1 count int32 *
`,
  "storagemigration.k8s.io/v1": `
message StorageVersionMigration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .StorageVersionMigrationSpec !
3 status .StorageVersionMigrationStatus !

message StorageVersionMigrationSpec
1 resource meta.k8s.io/v1.GroupResource !

message StorageVersionMigrationStatus
1 conditions []meta.k8s.io/v1.Condition
2 resourceVersion string
`,
  "storagemigration.k8s.io/v1alpha1": `
message GroupVersionResource
1 group string
2 version string
3 resource string

message MigrationCondition
1 type string !
2 status string !
3 lastUpdateTime Time !
4 reason string
5 message string

message StorageVersionMigration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .StorageVersionMigrationSpec !
3 status .StorageVersionMigrationStatus !

message StorageVersionMigrationSpec
1 resource .GroupVersionResource !
2 continueToken string

message StorageVersionMigrationStatus
1 conditions [].MigrationCondition
2 resourceVersion string
`,
  "storagemigration.k8s.io/v1beta1": `
message StorageVersionMigration
1 metadata meta.k8s.io/v1.ObjectMeta !
2 spec .StorageVersionMigrationSpec !
3 status .StorageVersionMigrationStatus !

message StorageVersionMigrationSpec
1 resource meta.k8s.io/v1.GroupResource !

message StorageVersionMigrationStatus
1 conditions []meta.k8s.io/v1.Condition
2 resourceVersion string
`,
};
