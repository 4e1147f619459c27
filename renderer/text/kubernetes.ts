/** The words of the Kubernetes view. Beside `text`, because they come with the view and not with the window's first picture. */
import type { EtcdOperation, FollowedRequest, KubeRequest, StoredForm } from "../../core/contract/kubernetes.ts";
import { count, milliseconds } from "../derive/format.ts";
import { plural } from "./wording.ts";

export const kubernetesText = {
  title: "Kubernetes",
  tabs: { objects: "Objects", commands: "Commands", servers: "API servers", certificates: "Certificates" },
  certificates: {
    title: "Certificates of a host",
    host: "Host",
    failed: "The certificates cannot be read.",
    none: (host: string) => `${host} has no certificates where kubeadm puts them.`,
    signedBy: (subject: string) => `Signed by ${subject.replace("CN=", "")}`,
    others: "Signed by no authority of this host",
    validFor: (names: string) => `for ${names}`,
    unreadable: "holds no certificate",
    ends: (day: string, days: number) => (days < 0 ? `ended ${day}` : `ends ${day}`),
    uses: {
      authority: "signs others",
      apiserver: "API server to its clients",
      admin: "kubectl to API server",
      "controller-manager": "controller manager to API server",
      scheduler: "scheduler to API server",
      kubelet: "kubelet to API server",
      "kubelet-server": "kubelet to its clients",
      "to-kubelet": "API server to kubelets",
      "to-etcd": "API server to etcd",
      "etcd-server": "etcd to its clients",
      "etcd-peer": "etcd to its peers",
      "etcd-client": "etcdctl to etcd",
      "front-proxy": "API server to extension servers",
    },
  },
  tabsLabel: "What is shown",
  loading: "Reading /registry.",
  failed: "The objects cannot be read.",
  failedHint: "They live in etcd: as long as no member serves, nobody can read them.",
  again: "Try again",

  none: "No Kubernetes here yet",
  noneHint:
    "No API server runs on a host of this lab, and nothing lies under /registry. Start one in a host's terminal, or make a lab with Kubernetes.",
  noneCommand: "systemctl start kube-apiserver",
  toTerminal: (host: string) => `Terminal of ${host}`,
  newLab: "New lab with Kubernetes",

  tree: "Resources under /registry",
  count: (n: number) => plural(n, "object"),
  revision: (n: number) => `as of revision ${count(n)}`,
  partly: (n: number) => `the first ${count(n)} keys are counted`,
  others: (n: number) => `${plural(n, "key")} beside them ${n === 1 ? "is" : "are"} no object`,
  allNamespaces: "all namespaces",
  openResource: "Show namespaces",
  closeResource: "Hide namespaces",
  chooseResource: "Choose a resource",
  chooseResourceHint: "Each resource has a folder of keys below /registry; each object is one key.",
  noObjects: "No object here",
  noObjectsHint: "What kubectl creates or applies of this resource appears here, with the key that it is stored under.",
  table: "Objects",
  columns: {
    name: "name",
    namespace: "namespace",
    age: "age",
    version: "resourceVersion",
    key: "key in etcd",
    size: "value",
  },
  versionTitle: (revision: number) => `resourceVersion ${revision} is the key's mod_revision: etcd's own counter`,
  deleting: "being deleted",
  more: (n: number) => `${count(n)} more below`,
  filter: "Find by name",
  nothing: (what: string) => `No name has "${what}" in it`,

  detail: "The object and its key",
  close: "Close",
  object: "Object",
  bytes: "Bytes in etcd",
  both: "Side by side",
  looks: "How the object is shown",
  gone: "This key is not there any more.",
  facts: {
    key: "key",
    mod: "mod_revision",
    rv: "resourceVersion",
    create: "create_revision",
    version: "version",
    lease: "lease",
    bytes: "value",
  },
  same: "one number: the revision of the write that stored it",
  addedWhenRead: "(not stored: added when it is read)",
  notStored: "It is not in the stored bytes. The API server puts it there when it reads.",
  writes: (n: number) =>
    n === 1 ? "written once since it was created" : `written ${count(n)} times since it was created`,
  form: (form: StoredForm) =>
    ({
      protobuf: "protobuf behind k8s\\0",
      json: "JSON, as custom resources are",
      encrypted: "encrypted",
      unknown: "neither protobuf nor JSON",
    })[form],
  sealed: (provider: string, key: string) =>
    `Encrypted at rest by ${provider}${key === "" ? "" : ` with the key named ${key}`}`,
  sealedHint:
    "What etcd holds, a snapshot of it, and this view cannot read the object. The API server opens it with the key of its --encryption-provider-config: kubectl shows it.",
  unreadable: "The value cannot be decoded",
  cut: (shown: number, all: number) => `the first ${count(shown)} of ${count(all)} bytes`,
  managed: "managedFields: who wrote which field",
  owners: "belongs to",
  toKey: "In Keys",
  toLog: "In the log",
  whoWrote: "Who wrote it",
  noWriter: "too long ago: it is not remembered",

  commands: "Commands",
  commandsHint:
    "Type a command of kubectl in a terminal below: its requests, the revisions that they make, who is told, and what controllers do because of it appear here as they happen. What was asked in the last minutes stays.",
  noCommands: "No request seen yet",
  noCommandsDeaf: "No API server runs: there is nothing to follow",
  noCommandsDeafHint: "Each kubectl command appears here with the keys that it read and wrote. Start an API server:",
  kubectlCommand: "kubectl create deployment web --image=nginx",
  controllersToo: "Controllers too",
  heartbeats: "What controllers and kubelets ask by themselves; heartbeats and elections are left out.",
  requests: (n: number) => plural(n, "request"),
  revisions: (revisions: readonly number[]) =>
    revisions.length === 0
      ? "read"
      : revisions.length === 1
        ? `r${count(revisions[0]!)}`
        : `r${count(revisions[0]!)} to r${count(revisions.at(-1)!)}`,
  failures: (n: number) => `${plural(n, "refusal")}`,
  knownAs: (user: string) => `authenticated as ${user}`,
  allowed: "authorized",
  admitted: "changed by admission",
  onHost: (host: string) => `API server ${host}`,

  followTitle: "Where it went",
  following: "Asking where it went.",
  stops: {
    label: "The way of this command",
    names: {
      client: "client",
      server: "API server",
      etcd: "etcd",
      caches: "watch caches",
      controllers: "controllers",
      again: "etcd again",
    },
    read: (revision: number) => (revision === 0 ? "read" : `read at revision ${count(revision)}`),
    wrote: (revisions: readonly number[]) =>
      revisions.length === 1
        ? `revision ${count(revisions[0]!)}`
        : `${count(revisions.length)} revisions, to ${count(Math.max(...revisions))}`,
    fromCache: (version: string) => `answered from memory${version === "" ? "" : `, revision ${version}`}`,
    notHeard: "not heard yet",
    noneYet: "none answered yet",
    asks: ({ verb, subresource }: KubeRequest) => `asks to ${verb}${subresource === "" ? "" : ` the ${subresource}`}`,
    agents: (names: readonly string[]) => names.map((name) => name.replace(/^default-|-controller$/g, "")).join(", "),
    more: (n: number, last: number) => `${plural(n, "more revision")}, to ${count(last)}`,
  },
  lanes: { client: "client", server: "API server", etcd: "etcd", caches: "watch caches", told: "told" },
  after: (ms: number) => (ms < 0.5 ? "0 ms" : milliseconds(ms)),
  /** deployments/web (scale), as kubectl names things; a namespace is said where it is another than default */
  what: ({ resource, subresource, namespace, name, uri }: KubeRequest) =>
    resource === ""
      ? uri.split("?")[0]!
      : `${resource}${name === "" ? "" : `/${name}`}${subresource === "" ? "" : ` (${subresource})`}${namespace === "" || namespace === "default" ? "" : ` in ${namespace}`}`,
  answered: ({ code, from, reason }: KubeRequest) =>
    from === "controller" ? (reason === "" ? "done" : reason) : reason === "" ? String(code) : `${code} ${reason}`,
  source: { etcd: "from etcd", cache: "from the API server's cache", own: "by the API server itself" },
  rv: (version: string) => `resourceVersion ${version}`,
  items: (n: number) => plural(n, "object"),
  moreOperations: (n: number) => `and ${plural(n, "more call")} to etcd`,
  operation: ({ op, key, asked, keys }: EtcdOperation): string => {
    switch (op) {
      case "get":
        return key.endsWith("/") ? "read the current revision" : `read ${key}`;
      case "range":
        return `read ${keys === 0 ? "what is" : plural(keys, "key")} from ${key}${asked === 0 ? "" : ` as of revision ${count(asked)}`}`;
      case "put":
        return asked === 0
          ? `txn: if ${key} is not there, put it`
          : `txn: if mod_revision of ${key} is ${count(asked)}, put it`;
      case "delete":
        return `txn: if mod_revision of ${key} is ${count(asked)}, delete it`;
      case "lease":
        return "grant a lease";
    }
  },
  outcome: ({ op, key, outcome, revision, found, error }: EtcdOperation): string => {
    if (outcome === "conflict")
      return found === 0 ? "not done: the key is gone" : `not done: it is at ${count(found)} already`;
    if (outcome !== "done") return error;
    if (op === "put" || op === "delete") return `done: revision ${count(revision)}`;
    if (op === "get" && !key.endsWith("/"))
      return found === 0 ? "not there" : `mod_revision ${count(found)}, store at ${count(revision)}`;
    return revision === 0 ? "done" : `store at ${count(revision)}`;
  },
  entry: (index: number, term: number) => `entry ${count(index)} of term ${count(term)}`,
  entryUnknown: "its place in the log: members told too little to say",
  committed: "committed",
  applied: (host: string) => `applied by ${host}`,
  heard: (host: string) => `cache of ${host}`,
  told: (agent: string, host: string) => `${agent} by ${host}`,
  because: ({ because, cause }: FollowedRequest) =>
    because === "compared"
      ? `It answers to revision ${count(cause)}: its transaction names it.`
      : because === "owned"
        ? `It answers to revision ${count(cause)}: its object belongs to that one.`
        : "",
  consequences: (n: number) =>
    n === 0 ? "No controller has answered to it so far" : `What came of it: ${plural(n, "write")} by controllers`,
  events: (n: number) => `${plural(n, "Event")} too`,
  ownRequests: "Its own requests",
  revisionTitle: "the revision of etcd that this write made",
  pretended: "pretended",
  pretendedKubelet: "This kubelet says that containers run. None does: no image is pulled. All else here is real.",
  moreFollowed: "More came of it than is shown.",
  readOnly: "It wrote nothing, so nothing came of it.",
  lost: "These requests are too long ago: they are not kept any more.",
  toEntry: (index: number) => `Show entry ${count(index)} in the log`,
  toObject: "Show the object",
  details: "each step",

  servers: "API servers",
  scale: "One counter for all",
  scaleHint:
    "resourceVersion is etcd's revision. An API server remembers the newest that it has seen: a little behind is normal, beyond etcd's own is a past that is no more.",
  store: "what is true",
  real: "What is real here, and what is pretended",
  realWords:
    "Real: etcd, the API servers with their requests, keys, bytes, watches and caches, and what controllers and the scheduler decide and write. Pretended: the containers of pods. A kubelet says that they run, no image is pulled, and nothing listens at a pod's address. On kubeadm's hosts the static pods of etcd and the API server are real processes.",
  strip: "What each API server knows",
  members: (revision: number) => `etcd is at revision ${count(revision)}`,
  noMembers: "no member of etcd tells a revision",
  state: {
    ended: "has ended",
    endedWords: "Its process is gone. What was told before is what it told last; clients of this address are refused.",
    silent: "has not told yet",
    serves: "serves",
    servesWords: (revision: number) => `etcd answers it, at revision ${count(revision)}`,
    ahead: "ahead of etcd",
    aheadWords: (seen: number, now: number) =>
      `It has seen revision ${count(seen)}, etcd is at ${count(now)}: etcd was restored to the past. Its caches go on showing what is no more, and its watches wait for revisions that are still to come, until it is restarted. That is what etcdutl snapshot restore --bump-revision --mark-compacted is for: revisions go on above all that was seen, and whoever watches from before is told to list anew.`,
    haunted: "may show what is no more",
    hauntedWords: (forgotten: number) =>
      `etcd was restored to the past when this API server had seen revision ${count(forgotten)}. etcd is beyond that again, but what happened up to there was never told to its caches: only a restart clears them.`,
    away: "etcd does not answer",
    awayWords: (since: string, error: string, cache: number) =>
      `Since ${since}: ${error}. What must come from etcd fails, every write included.${cache === 0 ? "" : ` What may be old (resourceVersion=0, as controllers list) still comes from its caches, the newest at revision ${count(cache)}.`}`,
    refused: "etcd refuses writes",
    refusedWords: (error: string) => `Reads are answered, the last write was not: ${error}`,
  },
  experiments: {
    title: "Try it",
    hint: "A line that you press is put into the terminal below; you send it off. Above is what it changes.",
    propose: "Put into the terminal",
    toSnapshots: "Restore it in Snapshots",
    toDrills: "The drill about it",
    all: {
      memory: [
        "Two answers to one question",
        "For the first line the API server asks etcd for its revision and waits until its cache has it. The second is answered from memory at once.",
      ],
      away: [
        "etcd does not answer",
        "Without a quorum the first question fails, the second does not: memory is enough for it. Then let the members go on.",
      ],
      refuses: [
        "etcd only reads",
        "The alarm NOSPACE, raised by hand: writes are refused, reads go on. The last line ends it.",
      ],
      past: [
        "etcd goes back in time",
        "Save a snapshot, change something, restore the snapshot and start etcd on the restored folder: it has forgotten what API servers still remember.",
      ],
    },
  },
  missed: (n: number) => `${plural(n, "record")} of it did not fit`,
  caches: "Watch caches",
  cachesHint:
    "A cache moves only when its resource changes or etcd tells progress: to be behind is normal, to be ahead of etcd is not.",
  cacheColumns: { resource: "resource", objects: "objects", streams: "watches" },
  cacheState: { filling: "filling", "cut off": "cut off", watching: "" },
  cacheAhead: "ahead of etcd",
  noCaches: "No cache holds an object yet.",
  streams: "Watches",
  streamColumns: {
    server: "API server",
    who: "who",
    what: "what",
    from: "from",
    at: "up to",
    events: "events",
    bookmarks: "bookmarks",
    state: "state",
  },
  fromNow: "now",
  fromCache: "what is cached",
  open: "open",
  noStreams: "Nobody watches. kubectl get pods --watch would appear here.",
  reads: "What reads showed last",
  readsHint: "The last request of each kind, as it was answered.",
  readFrom: { etcd: "asked etcd", cache: "cache sufficed", write: "write" },
  noReads: "none seen",
};
