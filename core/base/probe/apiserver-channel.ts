/**
 * The private channel from an API server's process to the lab that started it: what it did, in words of etcd. It tells always, so
 * that who begins to look sees what was asked before. Observed facts with this process's clock (wall ms with fractions); no values of
 * objects, only their keys. An API server that nobody started this way has no channel and pays nothing for it.
 */

/** In the environment of an API server whose host runs scheduler, controller manager and kubelet by themselves. */
export const PARTS_APART = "QUORUM_LAB_PARTS_APART";

/** From the API server to the lab. */
export type ApiserverWord = ApiserverHello | ApiserverBatch;

/** Once, when it serves; nothing is told before. */
export interface ApiserverHello {
  readonly type: "hello";
  readonly pid: number;
  /** the host's name as the API server knows it */
  readonly node: string;
  readonly port: number;
  /** --etcd-servers */
  readonly etcdServers: readonly string[];
  /** --etcd-prefix, such as /registry */
  readonly root: string;
  readonly watchCache: boolean;
}

export interface ApiserverBatch {
  readonly type: "records";
  readonly records: readonly ApiserverRecord[];
  /** records that did not fit since the last batch */
  readonly dropped: number;
}

export type ApiserverRecord = RequestFact | StreamFact | HeardFact | ToldFact | CachesFact;

/** What became of one call to etcd. "conflict": the key was at another revision, so that the transaction did not do it. */
export type EtcdOutcome = "done" | "conflict" | "compacted" | "future" | "unavailable" | "refused";

/** One call to etcd that a request made. Puts and deletes are transactions on the key's mod_revision. */
export interface EtcdOperation {
  readonly op: "get" | "range" | "put" | "delete" | "lease";
  /** the key, or where a range begins; "" of a lease */
  readonly key: string;
  /** mod_revision that a transaction asked for (0: the key must not be there), the revision that a range asked for (0: now) */
  readonly asked: number;
  /** the store's, as the answer's header has it: of a write that was done, the revision that it made; 0 where no answer came */
  readonly revision: number;
  /** mod_revision of the key that was found, of a get or a transaction that was not done; 0: none */
  readonly found: number;
  /** keys of a range's answer; 0 otherwise */
  readonly keys: number;
  readonly at: number;
  readonly ms: number;
  readonly outcome: EtcdOutcome;
  /** etcd's words; "" where it was done */
  readonly error: string;
}

/** An object that a request is about. */
export interface ObjectName {
  /** "" for the core group */
  readonly group: string;
  /** plural, such as deployments */
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
}

/** One request, told when it is over. Those of the controllers in the same process come over no wire. */
export interface RequestFact extends ObjectName {
  readonly kind: "request";
  /** counts up in one life of the process */
  readonly id: number;
  readonly at: number;
  readonly ms: number;
  /** "http": from outside; "controller": from a controller, scheduler or kubelet, in this process or not */
  readonly from: "http" | "controller";
  /** get, list, create, update, patch, delete, deletecollection; get where it is no resource */
  readonly verb: string;
  readonly subresource: string;
  /** path and query; "" of a controller */
  readonly uri: string;
  readonly user: string;
  /** how the server knew the user: "client certificate", "token", ...; absent of its own controllers */
  readonly knownBy?: string;
  /** the binding and role, or whatever else let it in; absent where it was refused or nobody was asked */
  readonly allowedBy?: string;
  /** admission plugins and webhooks that changed the object */
  readonly admitted?: readonly string[];
  /** the User-Agent, or the controller's name */
  readonly agent: string;
  /** what kubectl says of itself: Kubectl-Command ("kubectl scale") and Kubectl-Session, which is one for all requests of one command */
  readonly command: string;
  readonly session: string;
  /** HTTP's status; of a controller 0 where it was done */
  readonly code: number;
  /** why it failed, as Kubernetes says it: Conflict, NotFound; "" otherwise */
  readonly reason: string;
  /** the failure in words; "" otherwise */
  readonly message: string;
  /** where what was read came from; "own": neither (discovery, health, OpenAPI) */
  readonly source: "etcd" | "cache" | "own";
  /** resourceVersion of the object or list that was answered; "" where there is none */
  readonly resourceVersion: string;
  /** objects of a list; -1 where it is none */
  readonly items: number;
  /** what the written object belongs to: owners, or what an Event is about */
  readonly owners: readonly ObjectName[];
  readonly operations: readonly EtcdOperation[];
  /** operations that did not fit */
  readonly moreOperations: number;
}

/** A watch that a client holds open: told when it opens, when it has sent (at most once a second) and when it ends. */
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
  /** resourceVersion as asked for; "" none */
  readonly asked: string;
  readonly events: number;
  readonly bookmarks: number;
  /** the newest resourceVersion that was sent; 0: none */
  readonly revision: number;
  readonly endedAt: number | null;
  /** why it ended, in words; "" while it is open */
  readonly ended: string;
}

/** An event of etcd reached this API server: its watch cache knows it now. */
export interface HeardFact {
  readonly kind: "heard";
  readonly at: number;
  readonly key: string;
  readonly revision: number;
  readonly type: "put" | "delete";
  readonly created: boolean;
}

/** An event was sent to a client that watches, or to this process's controllers. */
export interface ToldFact {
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
  /** the newest revision that it knows to be complete; 0: not filled yet */
  readonly revision: number;
  readonly objects: number;
  /** "filling": listing; "watching": fed by etcd; "cut off": its watch on etcd has ended, and listing anew does not succeed */
  readonly state: "filling" | "watching" | "cut off";
  /** why it was cut off; "" otherwise */
  readonly failure: string;
  /** clients and controllers that it feeds */
  readonly streams: number;
}

/** All caches, and etcd as this API server sees it: when something of it changed, at most once a second. */
export interface CachesFact {
  readonly kind: "caches";
  readonly at: number;
  readonly caches: readonly CacheFact[];
  readonly etcd: EtcdSight;
}

/** etcd as an API server's own calls found it. */
export interface EtcdSight {
  /** of the newest answer; 0: none yet */
  readonly revision: number;
  readonly answeredAt: number;
  /** the highest of any answer so far: above `revision` after a restore to the past */
  readonly highest: number;
  /** the revision from which the store went back in this process's life; 0: it never did */
  readonly forgotten: number;
  /** since the newest answer a call has failed */
  readonly failure: string;
  readonly failedAt: number;
  /** a write was refused since the last one that was done: NOSPACE, CORRUPT, no quorum; "" otherwise */
  readonly refused: string;
}
