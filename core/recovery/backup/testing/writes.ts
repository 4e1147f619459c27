/** Writes of Kubernetes objects, for the snapshots that a test describes. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { jsonText } from "../../../kubernetes/schema/json-text.ts";
import type { Write } from "./backups.ts";

/** The apiVersion and storage prefix of each kind. */
const KINDS = {
  Namespace: ["v1", "namespaces"],
  ConfigMap: ["v1", "configmaps"],
  Secret: ["v1", "secrets"],
  ServiceAccount: ["v1", "serviceaccounts"],
  Service: ["v1", "services/specs"],
  Endpoints: ["v1", "services/endpoints"],
  Pod: ["v1", "pods"],
  ResourceQuota: ["v1", "resourcequotas"],
  LimitRange: ["v1", "limitranges"],
  PersistentVolume: ["v1", "persistentvolumes"],
  PersistentVolumeClaim: ["v1", "persistentvolumeclaims"],
  Deployment: ["apps/v1", "deployments"],
  ReplicaSet: ["apps/v1", "replicasets"],
  StatefulSet: ["apps/v1", "statefulsets"],
  Job: ["batch/v1", "jobs"],
  Ingress: ["networking.k8s.io/v1", "ingress"],
  Lease: ["coordination.k8s.io/v1", "leases"],
  ClusterRoleBinding: ["rbac.authorization.k8s.io/v1", "clusterrolebindings"],
  ValidatingWebhookConfiguration: ["admissionregistration.k8s.io/v1", "validatingwebhookconfigurations"],
  CustomResourceDefinition: ["apiextensions.k8s.io/v1", "apiextensions.k8s.io/customresourcedefinitions"],
  Policy: ["example.com/v1", "example.com/policies"],
  Widget: ["example.com/v1", "example.com/widgets"],
} as const;

export type Kind = keyof typeof KINDS;

/** @param path "NAMESPACE/NAME", or "NAME" for a cluster-scoped object */
export function keyOf(kind: Kind, path: string): string {
  return `/registry/${KINDS[kind][1]}/${path}`;
}

/** Stored as JSON, so that the fields can have any shape. */
export function put(kind: Kind, path: string, fields: Partial<KubeObject> = {}): Write {
  const [name, namespace] = path.split("/").reverse();
  const metadata = { name, namespace, uid: `uid-${name}`, ...fields.metadata };
  return [keyOf(kind, path), jsonText({ apiVersion: KINDS[kind][0], kind, ...fields, metadata })];
}

export function remove(kind: Kind, path: string): Write {
  return [keyOf(kind, path), null];
}

/** Revisions 2 to 4: the namespaces by which a cluster is recognized, and the namespace "app". */
export const CLUSTER: readonly Write[] = ["default", "kube-system", "app"].map((name) => put("Namespace", name));
