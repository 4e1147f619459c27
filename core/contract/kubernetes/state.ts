/**
 * Types of the Kubernetes view: objects with their etcd keys, and the requests, watches and caches that API servers
 * report. Everything was read from a member or reported by an API server; nothing is inferred.
 */
import type { DefinitionSummary } from "./object-relations.ts";
import type {
  ApiserverHello,
  CacheFact,
  DeletionStep,
  EtcdOperation,
  ObservedEtcd,
  ObjectName,
  RequestFact,
  StreamFact,
} from "../../base/probe/apiserver-channel.ts";
import type { NodeScore, SchedulingFact } from "../../base/probe/scheduling-fact.ts";

export type { CacheFact, DeletionStep, EtcdOperation, NodeScore, ObservedEtcd, ObjectName, RequestFact, StreamFact };
export {
  type AdmissionStep,
  type Admitter,
  type Grant,
  type RbacName,
  type RequestStages,
  type Stage,
  STAGES,
  type TracedUser,
} from "../../base/probe/request-stages.ts";

/** Maximum recent requests that the lab and the UI retain. */
export const KUBE_REQUESTS_MAX = 2000;
/** Maximum bytes of the raw value that are sent with an object. */
export const VALUE_BYTES_MAX = 16 * 1024;

/** The parts of a key below the root: "/registry/services/specs/default/web" is "services/specs", "default", "web". */
export interface RegistryLocation {
  /** the path between the root and the object; "" for a key that is not an object, such as /registry/health */
  readonly resource: string;
  /** "" if not namespaced */
  readonly namespace: string;
  readonly name: string;
}

export interface ResourceCount {
  readonly resource: string;
  /** such as Deployment; "" if the resource is not built in (custom resources have their kind in each object) */
  readonly kind: string;
  readonly count: number;
  /** counts by namespace, sorted; empty if not namespaced */
  readonly namespaces: readonly (readonly [namespace: string, count: number])[];
}

/**
 * protobuf: prefix `k8s\0`. json: custom resources. encrypted: prefix `k8s:enc:`, readable only by an API server that
 * has the key.
 */
export type StoredForm = "protobuf" | "json" | "encrypted" | "unknown";

export interface ObjectSummary extends RegistryLocation {
  /** base64 */
  readonly key: string;
  /** "" if the value cannot be decoded */
  readonly kind: string;
  readonly apiVersion: string;
  /** metadata.creationTimestamp; "" if unknown */
  readonly created: string;
  /** metadata.deletionTimestamp is set */
  readonly deleting: boolean;
  readonly createRevision: number;
  /** equals the object's resourceVersion */
  readonly modRevision: number;
  readonly version: number;
  /** hex; "" if none */
  readonly lease: string;
  readonly valueBytes: number;
  readonly form: StoredForm;
  /** for an encrypted value: the provider (aescbc, aesgcm, secretbox, kms) and the key name */
  readonly provider: string;
  readonly keyName: string;
  /** why the value could not be decoded; otherwise "" */
  readonly problem: string;
}

export interface ObjectDetail extends ObjectSummary {
  /** the object without managedFields; "" if it cannot be decoded */
  readonly yaml: string;
  /** metadata.managedFields; "" if none */
  readonly managed: string;
  /** base64, the first VALUE_BYTES_MAX bytes */
  readonly value: string;
  /** "" if unknown */
  readonly uid: string;
  readonly pod?: PodPlacement;
  /** of a CustomResourceDefinition */
  readonly definition?: DefinitionSummary;
  /** of a custom resource: the name and the base64 key that its CustomResourceDefinition must have */
  readonly definedBy?: { readonly name: string; readonly key: string };
}

/** The fields of a pod that say whether and where it is scheduled. */
export interface PodPlacement {
  readonly node: string;
  readonly scheduler: string;
  readonly gates: readonly string[];
  /** it mirrors a static pod */
  readonly mirror: boolean;
  /** the manager that set spec.nodeName in the pod itself; "" if there is none, as after a Binding */
  readonly placedBy: string;
}

/** The latest decision for a pod. `victims` includes those of earlier attempts. */
export interface SchedulingDecision extends SchedulingFact {
  /** of the scheduler */
  readonly host: string;
}

/** A request and the API server that served it. `life` numbers the API server processes started in this lab. */
export interface KubeRequest extends RequestFact {
  readonly host: string;
  readonly life: number;
}

/** The last reported state of one API server. */
export interface ApiserverView {
  readonly host: string;
  readonly life: number;
  /** wall ms of its last message */
  readonly at: number;
  /** its process is running */
  readonly runs: boolean;
  readonly hello: Omit<ApiserverHello, "type" | "auditLog">;
  readonly caches: readonly CacheFact[];
  /** null until reported */
  readonly etcd: ObservedEtcd | null;
  /** open streams, and the most recently closed ones */
  readonly streams: readonly StreamFact[];
  /** number of records dropped because of the buffer limit */
  readonly missed: number;
}

/** How the revision created by a write propagated. */
export interface WrittenRevision {
  readonly revision: number;
  readonly key: string;
  /** its Raft log entry, if the members' records identify it */
  readonly entry: {
    readonly index: number;
    readonly term: number;
    readonly committedAt: number;
    readonly applied: readonly { readonly host: string; readonly at: number }[];
  } | null;
  /** watch caches that received it */
  readonly heard: readonly { readonly host: string; readonly at: number }[];
  /** clients and controllers that were sent a watch event */
  readonly told: readonly {
    readonly host: string;
    readonly at: number;
    readonly stream: number;
    readonly from: StreamFact["from"];
    readonly agent: string;
    readonly command: string;
  }[];
}

/** A request of a command, or one that a controller made in reaction to an earlier write. */
export interface FollowedRequest {
  readonly request: KubeRequest;
  /** 0 for the command's own requests */
  readonly depth: number;
  /** the revision that it reacts to; 0 for the command's own requests */
  readonly cause: number;
  /**
   * How the cause is known. "compared": its transaction compared against that revision. "owned": its object is owned by
   * the one written. "deleting": it continues the deletion of that object. "contained": its object is in the namespace
   * or of the definition that was deleted. "unblocked": its object waited for the one removed. "replaced": it creates an
   * object with the same owner as the one deleted.
   */
  readonly because: "command" | "compared" | "owned" | "deleting" | "contained" | "unblocked" | "replaced";
  readonly written: readonly WrittenRevision[];
}

export type CertificateUse =
  | "authority"
  | "apiserver"
  | "admin"
  | "controller-manager"
  | "scheduler"
  | "kubelet"
  | "kubelet-server"
  | "to-kubelet"
  | "to-etcd"
  | "etcd-server"
  | "etcd-peer"
  | "etcd-client"
  | "front-proxy";

export interface HostCertificate {
  readonly use: CertificateUse;
  /** path of the certificate, or of the kubeconfig that contains it */
  readonly path: string;
  readonly subject: string;
  /** the subject alternative names */
  readonly names: string;
  /** expiry in wall ms; null if the file contains no certificate */
  readonly endsAt: number | null;
  /** path of the CA certificate that signed it; "" if that CA is not on this host */
  readonly authority: string;
}

/** One request in an API server's audit log, without its bodies and its query. */
export interface AuditRow {
  /** the host and the auditID */
  readonly id: string;
  /** of the API server that logged it */
  readonly host: string;
  /** wall ms */
  readonly at: number;
  /** "" if authentication failed */
  readonly user: string;
  /** "" if none */
  readonly impersonated: string;
  readonly verb: string;
  /** "deployments/web in shop", or the path of a non-resource request */
  readonly object: string;
  /** 0 if no response was logged */
  readonly code: number;
  readonly level: string;
  /** the client's address */
  readonly source: string;
  readonly agent: string;
  /** the annotations authorization.k8s.io/decision and authorization.k8s.io/reason; "" if absent */
  readonly decision: string;
  readonly reason: string;
}

export interface AuditFile {
  readonly host: string;
  /** on the host; "-" if the API server logs to standard output */
  readonly path: string;
  /** "partly": the file is larger than what is read */
  readonly read: "whole" | "partly" | "failed";
}

/** Identifies a request across all API servers. */
export function requestName({ host, life, id }: Pick<KubeRequest, "host" | "life" | "id">): string {
  return `${host}/${life}/${id}`;
}
