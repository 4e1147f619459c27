/**
 * The Kubernetes view: objects beside the keys they live in, and what the API servers told of their requests, watches and caches.
 * Everything was read from members or told by an API server; what nobody told is not in it.
 */
import type {
  ApiserverHello,
  CacheFact,
  EtcdOperation,
  EtcdSight,
  ObjectName,
  RequestFact,
  StreamFact,
} from "../base/probe/apiserver-channel.ts";

export type { CacheFact, EtcdOperation, EtcdSight, ObjectName, RequestFact, StreamFact };

/** How many keys one look at all of them reads; more are said to be more. */
export const REGISTRY_KEYS_MAX = 50_000;
/** Requests that the lab keeps, and a window: those of the last minutes. */
export const KUBE_REQUESTS_MAX = 2000;
/** Bytes of a value that come with an object. */
export const VALUE_BYTES_MAX = 16 * 1024;

/** Where a key lies below the root: "/registry/services/specs/default/web" is "services/specs", "default", "web". */
export interface RegistryPlace {
  /** the part between root and object; "" of a key that is no object, such as /registry/health */
  readonly resource: string;
  /** "" where it has none */
  readonly namespace: string;
  readonly name: string;
}

export interface ResourceCount {
  readonly resource: string;
  /** Deployment; "" where no built-in type is kept there (custom resources say it in each object) */
  readonly kind: string;
  readonly count: number;
  /** by namespace, in order; empty where it has none */
  readonly namespaces: readonly (readonly [namespace: string, count: number])[];
}

/** protobuf: behind `k8s\0`; json: of custom resources; encrypted: behind `k8s:enc:`, only an API server with the key can read it */
export type StoredForm = "protobuf" | "json" | "encrypted" | "unknown";

export interface ObjectSummary extends RegistryPlace {
  /** base64 */
  readonly key: string;
  /** "" where the value cannot be read */
  readonly kind: string;
  readonly apiVersion: string;
  /** metadata.creationTimestamp; "" unknown */
  readonly created: string;
  /** its deletion was asked for */
  readonly deleting: boolean;
  readonly createRevision: number;
  /** which is its resourceVersion */
  readonly modRevision: number;
  readonly version: number;
  /** hex; "" none */
  readonly lease: string;
  readonly valueBytes: number;
  readonly form: StoredForm;
  /** of an encrypted value: aescbc, aesgcm, secretbox, kms, and the key's name */
  readonly provider: string;
  readonly keyName: string;
  /** why it could not be decoded; "" otherwise */
  readonly problem: string;
}

export interface ObjectDetail extends ObjectSummary {
  /** the object without managedFields; "" where it cannot be read */
  readonly yaml: string;
  /** metadata.managedFields; "" none */
  readonly managed: string;
  /** base64, the first VALUE_BYTES_MAX bytes */
  readonly value: string;
  readonly owners: readonly ObjectName[];
}

/** A request with the API server that served it. `life` counts the lives of that API server in this lab. */
export interface KubeRequest extends RequestFact {
  readonly host: string;
  readonly life: number;
}

/** One API server as it told last. */
export interface ApiserverView {
  readonly host: string;
  readonly life: number;
  /** wall ms of its last word */
  readonly at: number;
  /** its process lives */
  readonly runs: boolean;
  readonly hello: Omit<ApiserverHello, "type">;
  readonly caches: readonly CacheFact[];
  /** null until it has told */
  readonly etcd: EtcdSight | null;
  /** open ones, and those that ended last */
  readonly streams: readonly StreamFact[];
  /** records that did not fit */
  readonly missed: number;
}

/** Of a write: what became of its revision. */
export interface WrittenRevision {
  readonly revision: number;
  readonly key: string;
  /** place in raft's log, when members told enough to find it */
  readonly entry: {
    readonly index: number;
    readonly term: number;
    readonly committedAt: number;
    readonly applied: readonly { readonly host: string; readonly at: number }[];
  } | null;
  /** watch caches that heard of it */
  readonly heard: readonly { readonly host: string; readonly at: number }[];
  /** clients and controllers that were told */
  readonly told: readonly {
    readonly host: string;
    readonly at: number;
    readonly stream: number;
    readonly from: StreamFact["from"];
    readonly agent: string;
    readonly command: string;
  }[];
}

/** A request of a command, or one that a controller made because of what was written before. */
export interface FollowedRequest {
  readonly request: KubeRequest;
  /** 0: of the command itself */
  readonly depth: number;
  /** the revision that it answers to; 0 of the command itself */
  readonly cause: number;
  /** how that is known: its transaction names the revision of what it read, or its object belongs to the one written */
  readonly because: "command" | "compared" | "owned";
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

export interface HeldCertificate {
  readonly use: CertificateUse;
  /** of the certificate, or of the kubeconfig that has it */
  readonly path: string;
  readonly subject: string;
  /** hosts and addresses that it is valid for */
  readonly names: string;
  /** wall ms; null: the file holds no certificate */
  readonly endsAt: number | null;
  /** path of the one that has signed it; "": none of this host's */
  readonly authority: string;
}

export interface KubernetesCommands {
  "kubernetes.certificates": { args: { host: string }; reply: { certificates: readonly HeldCertificate[] } };
  /** Objects by resource and namespace, as of a revision (0: now). */
  "kubernetes.resources": {
    args: { revision: number };
    reply: { resources: readonly ResourceCount[]; others: number; whole: boolean; revision: number };
  };
  /** Objects of one resource, one namespace of it ("": all), after a key (base64, exclusive). */
  "kubernetes.objects": {
    args: { resource: string; namespace: string; after: string; limit: number; revision: number };
    reply: { objects: readonly ObjectSummary[]; more: boolean; count: number; revision: number };
  };
  "kubernetes.object": {
    args: { key: string; revision: number };
    reply: { found: ObjectDetail | null; revision: number };
  };
  /** What is known now; changes come as long as a window looks at "kubernetes". */
  "kubernetes.trace": {
    args: Record<string, never>;
    reply: { apiservers: readonly ApiserverView[]; requests: readonly KubeRequest[] };
  };
  /** Requests of one API server's life, and what came of them. */
  "kubernetes.follow": {
    args: { requests: readonly string[] };
    reply: { requests: readonly FollowedRequest[]; more: boolean };
  };
}

/** Names a request among those of all API servers. */
export function requestName({ host, life, id }: Pick<KubeRequest, "host" | "life" | "id">): string {
  return `${host}/${life}/${id}`;
}
