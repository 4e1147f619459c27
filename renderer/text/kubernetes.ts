/**
 * Strings of the Kubernetes view. Separate from `text`, so that they load with the view. Revisions have no thousands
 * separators here, because they are the resourceVersions that kubectl prints.
 */
import { plural } from "../../core/base/text/numbers.ts";
import { isFailure, isWrite, type KubeCommand } from "../../core/contract/kubernetes/request-groups.ts";
import type { EtcdOperation, FollowedRequest, KubeRequest, StoredForm } from "../../core/contract/kubernetes/state.ts";
import { count, milliseconds } from "../derive/format.ts";

const CAUSES = {
  compared: "its transaction compares against that revision",
  owned: "its object is owned by the one written then",
  deleting: "it continues the deletion of the same object",
  contained: "its object belongs to the namespace or CustomResourceDefinition that was deleted then",
  unblocked: "its object was waiting for the one removed then",
  replaced: "its new object has the same owner as the one deleted then",
};

export const kubernetesText = {
  title: "Kubernetes",
  tabs: {
    objects: "Objects",
    commands: "Commands",
    servers: "API servers",
    audit: "Audit",
    certificates: "Certificates",
  },
  certificates: {
    title: "Host certificates",
    host: "Host",
    failed: "Could not read the certificates.",
    none: (host: string) => `${host} has no certificates in kubeadm's locations.`,
    signedBy: (subject: string) => `Signed by ${subject.replace("CN=", "")}`,
    others: "Not signed by a CA on this host",
    validFor: (names: string) => `for ${names}`,
    unreadable: "contains no certificate",
    ends: (day: string, days: number) => (days < 0 ? `expired ${day}` : `expires ${day}`),
    uses: {
      authority: "certificate authority",
      apiserver: "API server (serving)",
      admin: "kubectl to API server",
      "controller-manager": "controller manager to API server",
      scheduler: "scheduler to API server",
      kubelet: "kubelet to API server",
      "kubelet-server": "kubelet (serving)",
      "to-kubelet": "API server to kubelets",
      "to-etcd": "API server to etcd",
      "etcd-server": "etcd (serving)",
      "etcd-peer": "etcd peer traffic",
      "etcd-client": "etcdctl to etcd",
      "front-proxy": "API server to extension servers",
    },
  },
  tabsLabel: "Sections",
  loading: "Loading /registry...",
  searching: "Searching...",
  failed: "Could not read the objects.",
  failedHint: "Objects are stored in etcd and cannot be read while no member is serving.",
  again: "Try again",

  none: "No Kubernetes here yet",
  noneHint:
    "No API server is running in this lab, and there are no keys under /registry. A kubeadm cluster opens in a lab of its own, and this lab keeps running.",
  startCluster: "Start a Kubernetes cluster",
  notStarted: (why: string) => `The cluster could not be started: ${why}`,
  newLab: "Choose another template...",

  tree: "Resources under /registry",
  count: (n: number) => plural(n, "object"),
  others: (n: number) => `${plural(n, "other key")} (not ${n === 1 ? "an object" : "objects"})`,
  allNamespaces: "all namespaces",
  openResource: "Show namespaces",
  closeResource: "Hide namespaces",
  chooseResource: "Select a resource",
  chooseResourceHint: "Each resource has a key prefix under /registry, and each object is one key.",
  noObjects: "No objects",
  noObjectsHint: "Objects of this resource that you create with kubectl appear here, with their etcd keys.",
  table: "Objects",
  columns: {
    name: "name",
    namespace: "namespace",
    age: "age",
    version: "resourceVersion",
    key: "etcd key",
    size: "value",
  },
  versionTitle: (revision: number) => `resourceVersion ${revision} is the key's mod_revision in etcd`,
  deleting: "terminating",
  filter: "Filter by name",
  nothing: (what: string) => `No names contain "${what}"`,

  detail: "Object details",
  close: "Close",
  object: "Object",
  bytes: "Bytes in etcd",
  both: "Side by side",
  looks: "Views of this object",
  states: { desired: "Desired", actual: "Actual", missing: "The object does not exist." },
  gone: "This key no longer exists.",
  facts: {
    key: "key",
    mod: "mod_revision",
    rv: "resourceVersion",
    create: "create_revision",
    version: "version",
    lease: "lease",
    bytes: "value",
  },
  same: "both are the revision of the last write",
  addedWhenRead: "(not stored; added on read)",
  notStored: "resourceVersion is not in the stored bytes. The API server adds it when it reads the object.",
  writes: (n: number) => (n === 1 ? "written once since creation" : `written ${count(n)} times since creation`),
  form: (form: StoredForm) =>
    ({
      protobuf: "protobuf with k8s\\0 prefix",
      json: "JSON, like custom resources",
      encrypted: "encrypted",
      unknown: "neither protobuf nor JSON",
    })[form],
  sealed: (provider: string, key: string) => `Encrypted at rest by ${provider}${key === "" ? "" : ` with key ${key}`}`,
  sealedHint:
    "The object cannot be read from etcd, from a snapshot or in this view. The API server decrypts it with the key in its --encryption-provider-config, so kubectl can show it.",
  unreadable: "The value cannot be decoded",
  cut: (shown: number, all: number) => `first ${count(shown)} of ${count(all)} bytes`,
  managed: "managedFields: the manager of each field",
  toKey: "Show in Keys",
  toLog: "Show in Log",
  whoWrote: "Written by",
  noWriter: "unknown: the request is no longer kept",

  commands: "Commands",
  commandsHint:
    "Run a kubectl command in a terminal. Its requests, the revisions they create, the watchers notified and the controllers' reactions appear here live. Requests are kept for a few minutes.",
  noCommands: "No requests yet",
  noCommandsDeaf: "No API server is running",
  noCommandsDeafHint: "Each kubectl command appears here with the keys it read and wrote.",
  kubectlCommand: "kubectl create deployment web --image=nginx",
  controllersToo: "Include controllers",
  heartbeats: "Also show requests from controllers and kubelets, except heartbeats and leader elections.",
  requests: (n: number) => plural(n, "request"),
  /** What a command did, in a word or two. */
  result: ({ main, revisions }: KubeCommand): string => {
    if (isFailure(main)) return main.code === 0 ? "failed" : String(main.code);
    if (revisions.length > 0)
      return `r${revisions.at(-1)!}${revisions.length === 1 ? "" : ` +${revisions.length - 1}`}`;
    return isWrite(main) ? "no write" : main.code === 404 ? "not found" : main.verb === "watch" ? "watch" : "read";
  },
  onHost: (host: string) => `API server ${host}`,

  followTitle: "Request trace",
  following: "Loading the trace...",
  stops: {
    label: "Path of this command",
    names: {
      client: "client",
      server: "API server",
      etcd: "etcd",
      caches: "watch caches",
      controllers: "controllers",
      again: "API writes",
    },
    read: (revision: number) => (revision === 0 ? "read" : `read at revision ${revision}`),
    wrote: (revisions: readonly number[]) =>
      revisions.length === 1
        ? `revision ${revisions[0]!}`
        : `${count(revisions.length)} revisions, up to ${Math.max(...revisions)}`,
    fromCache: (version: string) => `served from cache${version === "" ? "" : `, revision ${version}`}`,
    notHeard: "not received yet",
    noneYet: "no write traced",
    asks: ({ verb, subresource }: KubeRequest) => `${verb}${subresource === "" ? "" : ` ${subresource}`} request`,
    agents: (names: readonly string[]) =>
      [...new Set(names.map((name) => name.replace(/^(default|generic)-|-controller$/g, "")))].join(", "),
    more: (n: number, last: number) => `${plural(n, "more revision")}, up to ${last}`,
  },
  lanes: { client: "client", server: "API server", etcd: "etcd", caches: "watch caches", watchers: "watchers" },
  after: (ms: number) => (ms < 0.5 ? "0 ms" : milliseconds(ms)),
  /** The target in kubectl's notation, such as deployments/web (scale). The default namespace is omitted. */
  what: ({ resource, subresource, namespace, name, uri }: KubeRequest) =>
    resource === ""
      ? uri.split("?")[0]!
      : `${resource}${name === "" ? "" : `/${name}`}${subresource === "" ? "" : ` (${subresource})`}${namespace === "" || namespace === "default" ? "" : ` in ${namespace}`}`,
  answered: ({ code, from, reason, message }: KubeRequest) =>
    from === "controller" || code === 0
      ? reason || (message === "" ? "done" : "failed")
      : reason === ""
        ? String(code)
        : `${code} ${reason}`,
  source: { etcd: "from etcd", cache: "from the watch cache", own: "from the API server itself" },
  rv: (version: string) => `resourceVersion ${version}`,
  items: (n: number) => plural(n, "object"),
  moreOperations: (n: number) => `and ${plural(n, "more call")} to etcd`,
  operation: ({ op, key, asked, keys }: EtcdOperation): string => {
    switch (op) {
      case "get":
        return key.endsWith("/") ? "read the current revision" : `read ${key}`;
      case "range":
        return `read ${keys === 0 ? "the range" : plural(keys, "key")} from ${key}${asked === 0 ? "" : ` at revision ${asked}`}`;
      case "put":
        return asked === 0
          ? `txn: if ${key} does not exist, put it`
          : `txn: if mod_revision of ${key} is ${asked}, put it`;
      case "delete":
        return `txn: if mod_revision of ${key} is ${asked}, delete it`;
      case "lease":
        return "grant a lease";
    }
  },
  outcome: ({ op, key, asked, outcome, revision, found, error }: EtcdOperation): string => {
    if (outcome === "conflict" && asked === 0) return "conflict: the key exists";
    if (outcome === "conflict")
      return found === 0 ? "conflict: the key does not exist" : `conflict: already at revision ${found}`;
    if (outcome !== "done") return error;
    if (op === "put" || op === "delete") return `done: revision ${revision}`;
    if (op === "get" && !key.endsWith("/"))
      return found === 0 ? "not found" : `mod_revision ${found}, store at ${revision}`;
    return revision === 0 ? "done" : `store at ${revision}`;
  },
  entry: (index: number, term: number) => `entry ${count(index)}, term ${count(term)}`,
  entryUnknown: "Raft log index unknown: not reported by the members",
  committed: "committed",
  applied: (host: string) => `applied by ${host}`,
  heard: (host: string) => `watch cache on ${host}`,
  reported: (agent: string, host: string) => `${agent} via ${host}`,
  because: ({ because, cause }: FollowedRequest) =>
    because === "command" ? "" : `Caused by revision ${cause}: ${CAUSES[because]}.`,
  consequences: (n: number) =>
    n === 0
      ? "No write by a controller has been traced to this command"
      : `Result: ${plural(n, "write")} by controllers`,
  events: (n: number) => `plus ${plural(n, "Event")}`,
  ownRequests: "Direct requests",
  revisionTitle: "The etcd revision created by this write",
  simulated: "simulated",
  simulatedKubelet:
    "This kubelet reports containers as running, but pulls no image and runs nothing. Everything else here is real.",
  moreFollowed: "Some effects are not shown.",
  readOnly: "This command wrote nothing, so it had no effects.",
  unconfirmed: "No write was confirmed, but the request may still take effect.",
  lost: "These requests are too old and are no longer kept.",
  toEntry: (index: number) => `Show entry ${count(index)} in the Raft log`,
  toObject: "Show object",
  details: "steps",

  servers: "API servers",
  scale: "One revision counter",
  scaleHint:
    "resourceVersion is etcd's revision. Each API server tracks the latest one it has seen. Slightly behind is normal; ahead of etcd means that etcd was rolled back.",
  store: "source of truth",
  real: "What is real and what is simulated",
  realWords:
    "Real: etcd; the API servers with their requests, keys, bytes, watches and caches; and the decisions and writes of the controllers and the scheduler. Simulated: pod containers. The kubelet reports them as running, but no image is pulled and nothing listens on a pod's IP address. On kubeadm hosts, the etcd and API server static pods are real processes.",
  strip: "API server status",
  stripServers: (n: number) => (n === 1 ? "API server:" : "API servers:"),
  members: (revision: number) => `etcd is at revision ${revision}`,
  noMembers: "no etcd member reports a revision",
  state: {
    ended: "not running",
    endedWords:
      "The process is not running, so connections to this address are refused. This is its last reported state.",
    silent: "no status yet",
    serves: "serving",
    servesWords: (revision: number) => `Connected to etcd, at revision ${revision}`,
    ahead: "ahead of etcd",
    aheadWords: (seen: number, now: number) =>
      `It has seen revision ${seen}, but etcd is at ${now}: etcd was restored to an earlier state. Until this API server is restarted, its caches serve stale objects and its watches wait for future revisions. To prevent this, use etcdutl snapshot restore --bump-revision --mark-compacted: revisions then continue above any seen before, and older watches are forced to relist.`,
    haunted: "cache may be stale",
    hauntedWords: (forgotten: number) =>
      `etcd was restored to an earlier state after this API server had seen revision ${forgotten}. etcd has since passed that revision, but the caches missed the changes up to it. Only a restart clears them.`,
    away: "etcd unreachable",
    awayWords: (since: string, error: string, cache: number) =>
      `Since ${since}: ${error}. All requests that need etcd fail, including every write.${cache === 0 ? "" : ` Reads that accept stale data (resourceVersion=0, as controllers use) are still served from its caches, up to revision ${cache}.`}`,
    refused: "etcd rejects writes",
    refusedWords: (error: string) => `Reads succeed, but the last write failed: ${error}`,
  },
  experiments: {
    title: "Try it",
    hint: "Click a command to insert it into the terminal, then press Enter. Watch the effect above.",
    propose: "Insert into terminal",
    toSnapshots: "Restore it in Snapshots",
    toDrills: "Open the related drill",
    all: {
      memory: [
        "Consistent and cached reads",
        "For the first command, the API server gets etcd's current revision and waits for its cache to catch up. The second is served from the cache immediately.",
      ],
      away: [
        "etcd is unavailable",
        "Without quorum, the first read fails. The second succeeds because it needs only the cache. The last command resumes the members.",
      ],
      refuses: [
        "etcd is read-only",
        "Raise the NOSPACE alarm manually: writes are rejected, but reads still work. The last command disarms the alarm.",
      ],
      past: [
        "etcd is rolled back",
        "Save a snapshot, change something, then restore the snapshot and start etcd on the restored data directory. The API servers now cache objects that etcd no longer has.",
      ],
    },
  },
  missed: (n: number) => `${plural(n, "trace record")} dropped`,
  caches: "Watch caches",
  cachesHint:
    "A cache advances only when its resource changes or etcd sends a progress notification. Behind etcd is normal; ahead is not.",
  cacheColumns: { resource: "resource", objects: "objects", streams: "watches" },
  cacheState: { filling: "initializing", "cut off": "disconnected", watching: "" },
  cacheAhead: "ahead of etcd",
  noCaches: "No objects are cached yet.",
  streams: "Watches",
  server: "API server",
  reads: "Latest requests",
  readsHint: "The latest request of each kind, and its response.",
  readFrom: { etcd: "read from etcd", cache: "read from cache", write: "write" },
  noReads: "none yet",
};
