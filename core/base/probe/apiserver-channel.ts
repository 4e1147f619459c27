/**
 * The private channel on which an API server reports its requests and etcd calls to the lab that started it. It always
 * reports, so a view that is opened later shows earlier requests. Records are observed facts with this process's clock
 * (wall-clock ms with fractions), and contain object keys but no values. An API server that was not started by a lab
 * has no channel and no overhead.
 */
import type { RequestStages } from "./request-stages.ts";
import type { ComponentFact, ComponentOrder, ReportingComponent } from "./component-channel.ts";
import type { TrafficFact, WatchesFact } from "./traffic-facts.ts";

/** Set in the environment of an API server whose host runs the scheduler, controller manager and kubelet separately. */
export const SEPARATE_COMPONENTS = "QUORUM_LAB_PARTS_APART";
/** Set in the environment of an API server in a lab that holds a copy of a user's backup. */
export const REHEARSAL = "QUORUM_LAB_REHEARSAL";

/** From the API server to the lab. */
export type ApiserverMessage = ApiserverHello | ApiserverBatch;

/**
 * From the lab to the API server. "traffic" turns the reports of traffic-facts.ts on or off. "cut" has the
 * addresses of all hosts that it cannot reach.
 */
export type ApiserverOrder =
  | ComponentOrder
  | { readonly type: "traffic" | "isolate"; readonly on: boolean }
  | { readonly type: "cut"; readonly addresses: readonly string[] };

/** Sent once, when the server starts serving; it is the first message. */
export interface ApiserverHello {
  readonly type: "hello";
  readonly pid: number;
  /** the host's name as the API server knows it */
  readonly node: string;
  readonly port: number;
  /** --etcd-servers */
  readonly etcdServers: readonly string[];
  /** the CAs that it read from --etcd-cafile, in PEM */
  readonly etcdCas?: readonly string[];
  /** --etcd-prefix, such as /registry */
  readonly root: string;
  readonly watchCache: boolean;
  /** the real path of the audit log, or "-" for standard output; absent if auditing is off */
  readonly auditLog?: string;
}

export interface ApiserverBatch {
  readonly type: "records";
  readonly records: readonly ApiserverRecord[];
  /** records dropped since the last batch because the buffer was full */
  readonly dropped: number;
}

export type ApiserverRecord =
  | RequestFact
  | StreamFact
  | EtcdEventFact
  | SentEventFact
  | CachesFact
  | EmbeddedFact
  | TrafficFact
  | WatchesFact;

/** A report of a component that runs inside this API server. */
export interface EmbeddedFact {
  readonly kind: "embedded";
  readonly component: ReportingComponent;
  readonly fact: ComponentFact;
}

/**
 * The outcome of one etcd call. "conflict": the key was at another revision, so the transaction's comparison failed.
 */
export type EtcdOutcome = "done" | "conflict" | "compacted" | "future" | "unavailable" | "refused";

/** One call to etcd that a request made. Puts and deletes are transactions on the key's mod_revision. */
export interface EtcdOperation {
  readonly op: "get" | "range" | "put" | "delete" | "lease";
  /** the key, or the start of a range; "" for a lease */
  readonly key: string;
  /**
   * the mod_revision that a transaction expected (0: the key must not exist), or the revision that a range requested
   * (0: latest)
   */
  readonly asked: number;
  /**
   * the store revision in the response header, which for a successful write is the revision it created; 0 if there was
   * no response
   */
  readonly revision: number;
  /** mod_revision of the key found by a get or a failed transaction; 0 if it does not exist */
  readonly found: number;
  /** number of keys in a range response; otherwise 0 */
  readonly keys: number;
  readonly at: number;
  readonly ms: number;
  readonly outcome: EtcdOutcome;
  /** etcd's error message; "" on success */
  readonly error: string;
}

/** The object that a request refers to. */
export interface ObjectName {
  /** "" for the core group */
  readonly group: string;
  /** plural, such as deployments */
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
}

/** A write that advanced the deletion of an object, or that removed an owner reference from it. */
export interface DeletionStep extends ObjectName {
  readonly kind: string;
  readonly uid: string;
  readonly key: string;
  readonly revision: number;
  readonly at: number;
  /** after the write */
  readonly state: "live" | "terminating" | "removed";
  /** this write set the deletionTimestamp, or removed an object that had none */
  readonly began: boolean;
  readonly graceSeconds: number;
  /** the finalizers that remain, and those that this write removed */
  readonly finalizers: readonly string[];
  readonly released: readonly string[];
  /** the UIDs of the owners before the write, and of those whose reference it removed */
  readonly owners: readonly string[];
  readonly disowned: readonly string[];
}

/** One request, reported when it completes. Requests from in-process controllers do not use HTTP. */
export interface RequestFact extends ObjectName {
  readonly kind: "request";
  /** increases for the lifetime of the process */
  readonly id: number;
  readonly at: number;
  readonly ms: number;
  /** "http": from outside; "controller": from a controller, scheduler or kubelet, in this process or not */
  readonly from: "http" | "controller";
  /** get, list, create, update, patch, delete, deletecollection; get for a non-resource request */
  readonly verb: string;
  readonly subresource: string;
  /** the path, and those query parameters that cannot hold a secret; "" for an in-process controller */
  readonly uri: string;
  readonly user: string;
  /** absent for a component's heartbeat that succeeded */
  readonly stages?: RequestStages;
  /** the User-Agent, or the controller's name */
  readonly agent: string;
  /**
   * kubectl's headers Kubectl-Command ("kubectl scale") and Kubectl-Session, which is the same for all requests of one
   * command
   */
  readonly command: string;
  readonly session: string;
  /** the HTTP status; 0 for an in-process controller, and if the client disconnected before the response */
  readonly code: number;
  /** the Kubernetes reason for a failure, such as Conflict or NotFound; otherwise "" */
  readonly reason: string;
  /** the error message, without values that may be secret; otherwise "" */
  readonly message: string;
  /** the source of the response; "own" means neither etcd nor the cache (discovery, health, OpenAPI) */
  readonly source: "etcd" | "cache" | "own";
  /** resourceVersion of the returned object or list; "" if there is none */
  readonly resourceVersion: string;
  /** number of objects in a list; -1 if the response is not a list */
  readonly items: number;
  /** the owners of the written object, or the object that an Event is about */
  readonly owners: readonly ObjectName[];
  readonly deletions?: readonly DeletionStep[];
  readonly operations: readonly EtcdOperation[];
  /** number of further operations that were omitted */
  readonly moreOperations: number;
}

/** A client's watch, reported when it opens, after it sends events (at most once a second) and when it closes. */
export interface StreamFact {
  readonly kind: "stream";
  readonly id: number;
  readonly group: string;
  readonly resource: string;
  readonly namespace: string;
  /** "http" or "controller", as in RequestFact */
  readonly from: "http" | "controller";
  readonly user: string;
  readonly agent: string;
  readonly command: string;
  readonly session: string;
  readonly openedAt: number;
  /** the requested resourceVersion; "" if none */
  readonly asked: string;
  readonly events: number;
  readonly bookmarks: number;
  /** the newest resourceVersion that was sent; 0: none */
  readonly revision: number;
  readonly endedAt: number | null;
  /** why it closed; "" while it is open */
  readonly ended: string;
  /** the client was sent a 410, because its resourceVersion is too old */
  readonly expired?: boolean;
}

/** An etcd event reached this API server and was applied to its watch cache. */
export interface EtcdEventFact {
  readonly kind: "heard";
  readonly at: number;
  readonly key: string;
  readonly revision: number;
  readonly type: "put" | "delete";
  readonly created: boolean;
}

/** An event was sent to a watching client or to the in-process controllers. */
export interface SentEventFact {
  readonly kind: "told";
  readonly at: number;
  readonly stream: number;
  readonly revision: number;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
}

/** One resource's watch cache. */
export interface CacheFact {
  readonly group: string;
  readonly resource: string;
  /** the newest revision up to which the cache is complete; 0 if it is not initialized yet */
  readonly revision: number;
  readonly objects: number;
  /**
   * "filling": listing; "watching": receiving etcd events; "cut off": its etcd watch has failed, and so has relisting
   */
  readonly state: "filling" | "watching" | "cut off";
  /** why it was disconnected; "" otherwise */
  readonly failure: string;
  /** number of clients and controllers that watch it */
  readonly streams: number;
}

/** All caches, and this API server's view of etcd. Reported on change, at most once a second. */
export interface CachesFact {
  readonly kind: "caches";
  readonly at: number;
  readonly caches: readonly CacheFact[];
  readonly etcd: ObservedEtcd;
}

/** The state of etcd as observed by an API server's own calls. */
export interface ObservedEtcd {
  /** from the latest response; 0 if there is none yet */
  readonly revision: number;
  readonly answeredAt: number;
  /** the highest in any response so far; above `revision` after a restore of an older snapshot */
  readonly highest: number;
  /** the revision from which the store went backward while this process ran; 0 if it never did */
  readonly forgotten: number;
  /** the error of a call that failed after the latest response */
  readonly failure: string;
  readonly failedAt: number;
  /** why a write was rejected since the last successful one: NOSPACE, CORRUPT, no quorum; otherwise "" */
  readonly refused: string;
}
