/** The kinds that the API server serves, and the fields that turn on a feature which the lab lacks. Notation: row.ts. */
import { harmless, notice, type Row, works } from "./row.ts";

export const KINDS: readonly Row[] = [
  works(`APIService Binding CertificateSigningRequest ClusterRole ClusterRoleBinding ComponentStatus ConfigMap
    ControllerRevision CronJob CustomResourceDefinition DaemonSet Deployment EndpointSlice Endpoints Event Job Lease
    LimitRange LocalSubjectAccessReview MutatingWebhookConfiguration Namespace Node PersistentVolume
    PersistentVolumeClaim Pod PodDisruptionBudget PriorityClass ReplicaSet ReplicationController ResourceQuota Role
    RoleBinding RuntimeClass Secret SelfSubjectAccessReview SelfSubjectReview SelfSubjectRulesReview Service
    ServiceAccount StatefulSet StorageClass SubjectAccessReview TokenReview ValidatingWebhookConfiguration`),
  harmless(
    "it enforces its minimum and maximum, and its status says that there are no metrics",
    `HorizontalPodAutoscaler`,
  ),
  notice("simulated pods send and receive no traffic", `Ingress IngressClass NetworkPolicy`),
  notice("no CSI driver runs, and no volume has real storage", `CSIDriver CSINode CSIStorageCapacity VolumeAttachment`),
  notice("no request is forwarded to an extension API server", `APIService.spec.service`),
  notice("conversion webhooks are never called", `CustomResourceDefinition.spec.conversion.webhook`),
  notice(
    "a Job ends only by its completions, backoffLimit, deadline and pod failure policy",
    `Job.spec.backoffLimitPerIndex Job.spec.successPolicy CronJob.spec.jobTemplate.spec.backoffLimitPerIndex
    CronJob.spec.jobTemplate.spec.successPolicy`,
  ),
];
