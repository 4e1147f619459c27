/**
 * The glossary of Raft, etcd, Kubernetes and disaster recovery. It is the only source for the tooltips, the glossary
 * dialog, the command palette and docs/reference/glossary.md (`npm test -- test/repository/glossary.test.ts -u` regenerates it).
 */

/** The dialogs that the desktop app's Help menu opens. */
export type HelpDialog = "glossary" | "shortcuts";

/** What the desktop app's preload script exposes as `window.quorumLabMenu`. */
export interface AppMenuLink {
  onHelp(listener: (dialog: HelpDialog) => void): void;
}

export const GLOSSARY_TOPICS = ["Raft", "etcd", "Kubernetes", "Security", "Disaster recovery"] as const;

export interface GlossaryEntry {
  readonly name: string;
  readonly topic: (typeof GLOSSARY_TOPICS)[number];
  /** Synonyms and closely related names under which a search finds the entry. */
  readonly aliases: readonly string[];
  /** One or two sentences. Backticks mark code; there is no other markup. */
  readonly definition: string;
}

const entries = {
  raft: {
    name: "Raft",
    topic: "Raft",
    aliases: ["consensus"],
    definition:
      "The consensus algorithm that etcd uses. The members elect one leader, which replicates a log of changes, so that every member applies the same changes in the same order.",
  },
  quorum: {
    name: "Quorum",
    topic: "Raft",
    aliases: ["majority"],
    definition:
      "A majority of the voting members: 2 of 3, or 3 of 5. Without a quorum the cluster cannot elect a leader, commit a write or serve a linearizable read.",
  },
  term: {
    name: "Term",
    topic: "Raft",
    aliases: ["Raft term"],
    definition:
      "A number that identifies an election and the period that follows it. It only increases, each term has at most one leader, and a leader that learns of a higher term steps down.",
  },
  leader: {
    name: "Leader",
    topic: "Raft",
    aliases: [],
    definition:
      "The member that appends proposals to the Raft log, replicates them and determines when they are committed. The other members forward writes to it.",
  },
  follower: {
    name: "Follower",
    topic: "Raft",
    aliases: [],
    definition:
      "A voting member that receives log entries and heartbeats from the leader. If it hears from no leader within its election timeout, it tries to start an election.",
  },
  candidate: {
    name: "Candidate",
    topic: "Raft",
    aliases: [],
    definition:
      "A member that has incremented its term and requests votes. It becomes the leader if a quorum votes for it.",
  },
  "pre-vote": {
    name: "Pre-vote",
    topic: "Raft",
    aliases: ["pre-candidate", "PreVote"],
    definition:
      "A trial round before an election, in which a pre-candidate checks whether a quorum would vote for it, without incrementing its term. It keeps a member that rejoins after a partition from disrupting a healthy leader.",
  },
  voter: {
    name: "Voter",
    topic: "Raft",
    aliases: ["voting member"],
    definition:
      "A member that votes in elections and counts toward the quorum. Every member that is not a learner is a voter.",
  },
  learner: {
    name: "Learner",
    topic: "Raft",
    aliases: ["non-voting member"],
    definition:
      "A member that receives the Raft log but does not vote or count toward the quorum. Once it has caught up, `etcdctl member promote` makes it a voter.",
  },
  election: {
    name: "Leader election",
    topic: "Raft",
    aliases: ["vote", "campaign"],
    definition:
      "The process in which a candidate collects the votes of a quorum. A member votes at most once per term, and only for a candidate whose log is at least as up to date as its own.",
  },
  "election-timeout": {
    name: "Election timeout",
    topic: "Raft",
    aliases: [],
    definition:
      "How long a follower waits without hearing from a leader before it tries to start an election. Each wait is chosen at random between one and two times `--election-timeout` (default 1000 ms), which makes split votes rare.",
  },
  heartbeat: {
    name: "Heartbeat",
    topic: "Raft",
    aliases: ["heartbeat interval"],
    definition:
      "A message that the leader sends to every other member once per `--heartbeat-interval` (default 100 ms). It resets the receiver's election timer.",
  },
  "leadership-transfer": {
    name: "Leadership transfer",
    topic: "Raft",
    aliases: ["move-leader"],
    definition:
      "A planned change of leader, as with `etcdctl move-leader`. The leader brings a follower up to date and instructs it to start an election immediately.",
  },
  proposal: {
    name: "Proposal",
    topic: "Raft",
    aliases: ["pending proposal"],
    definition:
      "A request that has to go through Raft, such as a write or a membership change. A growing number of pending proposals indicates high load, slow disks or a lost quorum.",
  },
  "raft-log": {
    name: "Raft log",
    topic: "Raft",
    aliases: ["log entry", "log index"],
    definition:
      "The ordered sequence of entries that Raft replicates to all members. Each entry has an index, which is its position, and the term in which a leader created it.",
  },
  "no-op": {
    name: "No-op entry",
    topic: "Raft",
    aliases: ["noop", "empty entry"],
    definition:
      "An empty entry that every new leader appends to its log. A leader commits entries of earlier terms only together with one of its own term, so this entry commits them without waiting for a client to write.",
  },
  "commit-index": {
    name: "Commit index",
    topic: "Raft",
    aliases: ["committed"],
    definition:
      "The index of the last log entry that a member knows to be committed, which means that every future leader will have it. The leader commits an entry of its own term, and with it all earlier entries, once a quorum has stored that entry.",
  },
  "applied-index": {
    name: "Applied index",
    topic: "Raft",
    aliases: ["applied"],
    definition:
      "The index of the last committed entry that a member has executed against its store. It trails the commit index while the member is applying entries.",
  },
  "match-index": {
    name: "Match index",
    topic: "Raft",
    aliases: [],
    definition:
      "The leader's record, for each follower, of the highest index up to which that follower's log is known to match its own.",
  },
  "next-index": {
    name: "Next index",
    topic: "Raft",
    aliases: [],
    definition:
      "The leader's record, for each follower, of the index of the next entry to send. The leader lowers it when the follower rejects an append.",
  },
  "raft-snapshot": {
    name: "Raft snapshot",
    topic: "Raft",
    aliases: ["snap file"],
    definition:
      "A member's state at a log index, which allows the entries up to that index to be discarded. The leader sends one, with its database, to a follower that needs entries which it no longer has.",
  },
  partition: {
    name: "Network partition",
    topic: "Raft",
    aliases: ["isolation", "split brain"],
    definition:
      "A network failure that splits the members into groups that cannot reach each other. Only a group that contains a quorum can commit writes.",
  },
  member: {
    name: "Member",
    topic: "etcd",
    aliases: ["member ID", "peer"],
    definition:
      "One etcd server in a cluster, identified by a 64-bit member ID. The other members of the same cluster are its peers.",
  },
  "client-url": {
    name: "Client URL",
    topic: "etcd",
    aliases: ["endpoint"],
    definition:
      "The address at which a member serves clients, by convention on port 2379. `etcdctl --endpoints` takes client URLs.",
  },
  "peer-url": {
    name: "Peer URL",
    topic: "etcd",
    aliases: [],
    definition:
      "The address at which a member receives Raft messages from the other members, by convention on port 2380.",
  },
  revision: {
    name: "Revision",
    topic: "etcd",
    aliases: ["MVCC"],
    definition:
      "A cluster-wide counter that increases by one with every request that changes keys. etcd keeps the earlier revisions of each key until they are compacted.",
  },
  "create-revision": {
    name: "Create revision",
    topic: "etcd",
    aliases: ["create_revision"],
    definition: "The revision at which a key was created. A key that is deleted and written again gets a new one.",
  },
  "mod-revision": {
    name: "Mod revision",
    topic: "etcd",
    aliases: ["mod_revision", "modification revision"],
    definition: "The revision at which a key was last written. Transactions compare it to detect concurrent changes.",
  },
  "key-version": {
    name: "Key version",
    topic: "etcd",
    aliases: [],
    definition:
      "The number of times that a key has been written since it was created. It starts at 1, and deleting the key resets it.",
  },
  transaction: {
    name: "Transaction",
    topic: "etcd",
    aliases: ["txn", "compare-and-swap"],
    definition:
      "An atomic request that evaluates comparisons and then runs one of two lists of operations. All of its writes get the same revision.",
  },
  lease: {
    name: "Lease",
    topic: "etcd",
    aliases: ["keep-alive"],
    definition:
      "A timer to which keys can be attached, and which a client renews with keep-alive requests. When the lease expires or is revoked, etcd deletes its keys.",
  },
  ttl: {
    name: "TTL",
    topic: "etcd",
    aliases: ["time to live"],
    definition:
      "The time to live of a lease: the number of seconds after which it expires unless it is renewed. The leader tracks it, and a newly elected leader restarts the countdown by default.",
  },
  watch: {
    name: "Watch",
    topic: "etcd",
    aliases: ["watcher"],
    definition:
      "A stream of the changes to a key or a key range, in revision order. A watch can start at any revision that has not been compacted.",
  },
  linearizable: {
    name: "Linearizable read",
    topic: "etcd",
    aliases: ["read index", "ReadIndex"],
    definition:
      "A read that reflects every write completed before it began. It is etcd's default, and requires the leader to confirm with a quorum that it is still the leader.",
  },
  serializable: {
    name: "Serializable read",
    topic: "etcd",
    aliases: ["stale read"],
    definition:
      "A read that a member answers from its own store, as with `etcdctl get --consistency=s`. It works without a quorum, but may return stale data.",
  },
  wal: {
    name: "WAL",
    topic: "etcd",
    aliases: ["write-ahead log"],
    definition:
      "The write-ahead log: the files in `member/wal` in which a member stores Raft entries, its term and its vote. A member syncs entries to the WAL before it acknowledges them, and replays the WAL when it restarts.",
  },
  fsync: {
    name: "fsync",
    topic: "etcd",
    aliases: ["fdatasync", "disk latency"],
    definition:
      "The system call that waits until written data is on stable storage. Every write waits for a WAL fsync on a quorum, so the 99th percentile should stay below 10 ms.",
  },
  "data-directory": {
    name: "Data directory",
    topic: "etcd",
    aliases: ["data-dir"],
    definition:
      "The directory, set with `--data-dir`, that holds a member's WAL, Raft snapshots and backend database. It also records the member ID and the cluster ID.",
  },
  backend: {
    name: "Backend database",
    topic: "etcd",
    aliases: ["bbolt", "backend commit"],
    definition:
      "The bbolt file `member/snap/db`, which holds keys with their revisions, leases, users and the membership. Applied changes are committed to it in batches.",
  },
  bucket: {
    name: "Bucket",
    topic: "etcd",
    aliases: [],
    definition:
      "A named collection of key-value pairs in a bbolt database. etcd stores all revisions of all keys in the bucket `key`.",
  },
  "db-size": {
    name: "Database size",
    topic: "etcd",
    aliases: ["db size", "size in use"],
    definition:
      "The size of the backend database, including free pages. Compaction lowers the size in use, but only defragmentation shrinks the file.",
  },
  compaction: {
    name: "Compaction",
    topic: "etcd",
    aliases: ["compact"],
    definition:
      "Discarding the history of the keys before a given revision; current values are kept. Reads and watches at earlier revisions then fail, and the freed pages can be reused.",
  },
  defragmentation: {
    name: "Defragmentation",
    topic: "etcd",
    aliases: ["defrag"],
    definition:
      "Rewriting one member's backend database to return its free pages to the file system. The member blocks reads and writes meanwhile, so defragment one member at a time.",
  },
  quota: {
    name: "Space quota",
    topic: "etcd",
    aliases: ["quota-backend-bytes"],
    definition:
      "The limit on the database size, set with `--quota-backend-bytes` (default 2 GiB). A member that exceeds it raises the `NOSPACE` alarm.",
  },
  alarm: {
    name: "Alarm",
    topic: "etcd",
    aliases: ["NOSPACE", "CORRUPT"],
    definition:
      "A cluster-wide condition that needs an operator: `NOSPACE` rejects writes that add data, and `CORRUPT` reports that the members' data differs. After you fix the cause, clear it with `etcdctl alarm disarm`.",
  },
  "control-plane": {
    name: "Control plane",
    topic: "Kubernetes",
    aliases: [],
    definition:
      "The components that manage a Kubernetes cluster: the API server, etcd, the scheduler and the controller manager.",
  },
  "api-server": {
    name: "API server",
    topic: "Kubernetes",
    aliases: ["kube-apiserver"],
    definition:
      "The component that serves the Kubernetes API. It authenticates, authorizes and validates requests, and is the only component that reads and writes etcd.",
  },
  controller: {
    name: "Controller",
    topic: "Kubernetes",
    aliases: ["kube-controller-manager", "reconciliation"],
    definition:
      "A loop that watches objects through the API server and acts to bring the actual state to the desired state. The built-in controllers run in `kube-controller-manager`.",
  },
  scheduler: {
    name: "Scheduler",
    topic: "Kubernetes",
    aliases: ["kube-scheduler"],
    definition:
      "The component that assigns each new pod to a node. While it is down, running pods are unaffected and new pods stay `Pending`.",
  },
  kubelet: {
    name: "kubelet",
    topic: "Kubernetes",
    aliases: [],
    definition:
      "The agent on each node that starts the containers of the node's pods and reports their status to the API server.",
  },
  "watch-event": {
    name: "Watch event",
    topic: "Kubernetes",
    aliases: [],
    definition:
      "The API server's notice to a watching client that an object was `ADDED`, `MODIFIED` or `DELETED`. Components learn of each other's work only through these events.",
  },
  "kubernetes-lease": {
    name: "Lease (Kubernetes)",
    topic: "Kubernetes",
    aliases: ["node heartbeat"],
    definition:
      "An API object that its holder renews to show that it is alive: each kubelet has one, and so has each leader election. Unlike an etcd lease, it deletes nothing when it expires.",
  },
  "leader-election": {
    name: "Leader election (Kubernetes)",
    topic: "Kubernetes",
    aliases: ["standby"],
    definition:
      "How several schedulers or controller managers agree that only one works: the leader holds a Lease, and a standby takes it when it expires or is released. It is separate from etcd's Raft election.",
  },
  "static-pod": {
    name: "Static pod",
    topic: "Kubernetes",
    aliases: ["manifest", "mirror pod"],
    definition:
      "A pod that the kubelet runs directly from a manifest file, without the API server. kubeadm runs etcd and the other control-plane components this way, from `/etc/kubernetes/manifests`.",
  },
  kubeadm: {
    name: "kubeadm",
    topic: "Kubernetes",
    aliases: [],
    definition:
      "The tool that bootstraps and upgrades a Kubernetes cluster. It generates the certificates, the kubeconfig files and the static pod manifests of the control plane.",
  },
  "stacked-etcd": {
    name: "Stacked etcd",
    topic: "Kubernetes",
    aliases: ["external etcd"],
    definition:
      "The topology in which each control-plane node also runs an etcd member, which is kubeadm's default. With external etcd, the members run on separate hosts.",
  },
  "resource-version": {
    name: "resourceVersion",
    topic: "Kubernetes",
    aliases: [],
    definition:
      "The version of a Kubernetes object or list, used to detect conflicting updates and to resume watches. For an object stored in etcd, it is the mod revision of the object's key.",
  },
  "watch-cache": {
    name: "Watch cache",
    topic: "Kubernetes",
    aliases: [],
    definition:
      "An API server's in-memory copy of the objects of one resource, kept current by a watch on etcd. It serves watches and many reads, and can be stale after etcd is restored.",
  },
  bookmark: {
    name: "Bookmark",
    topic: "Kubernetes",
    aliases: [],
    definition:
      "A watch event that carries only a resourceVersion. It lets a client resume its watch from a recent version even if none of its objects changed.",
  },
  "encryption-at-rest": {
    name: "Encryption at rest",
    topic: "Kubernetes",
    aliases: ["encryption provider"],
    definition:
      "Encryption of selected resources, typically Secrets, by the API server before it writes them to etcd. These objects cannot be read from a snapshot without the encryption key.",
  },
  ca: {
    name: "CA",
    topic: "Security",
    aliases: ["certificate authority"],
    definition:
      "A certificate authority: a key pair that signs certificates. A server or client accepts a certificate only if it leads back to a CA that it trusts.",
  },
  mtls: {
    name: "mTLS",
    topic: "Security",
    aliases: ["mutual TLS", "client certificate"],
    definition:
      "Mutual TLS, in which the client presents a certificate as well as the server. etcd requires it of clients with `--client-cert-auth`, and of peers with `--peer-client-cert-auth`.",
  },
  san: {
    name: "SAN",
    topic: "Security",
    aliases: ["subject alternative name"],
    definition:
      "A subject alternative name: a DNS name or IP address for which a certificate is valid. A client rejects a server certificate that does not list the address it connected to.",
  },
  snapshot: {
    name: "Snapshot",
    topic: "Disaster recovery",
    aliases: ["backup"],
    definition:
      "A point-in-time copy of one member's backend database, saved with `etcdctl snapshot save`. It is etcd's backup format, and ends with a SHA-256 checksum.",
  },
  restore: {
    name: "Restore",
    topic: "Disaster recovery",
    aliases: ["snapshot restore"],
    definition:
      "Creating a new data directory from a snapshot with `etcdutl snapshot restore`. Members restored from the same snapshot form a new cluster, without the writes made after the snapshot.",
  },
  "revision-bump": {
    name: "Revision bump",
    topic: "Disaster recovery",
    aliases: ["bump-revision", "mark-compacted"],
    definition:
      "Raising the revision during a restore with `--bump-revision` and `--mark-compacted`, so that clients never see it decrease. Watches from older revisions then fail, which makes Kubernetes refill its caches.",
  },
  "force-new-cluster": {
    name: "Force new cluster",
    topic: "Disaster recovery",
    aliases: ["force-new-cluster"],
    definition:
      "Starting a member with `--force-new-cluster`, which keeps its data and removes all other members from its membership. It is a last resort after a permanent loss of quorum, and writes that this member lacks are lost.",
  },
  rpo: {
    name: "RPO",
    topic: "Disaster recovery",
    aliases: ["recovery point objective", "data loss"],
    definition:
      "The recovery point objective: the most data that a recovery may lose, usually stated as a period of time. A drill reports the actual loss, as a number of acknowledged writes.",
  },
  rto: {
    name: "RTO",
    topic: "Disaster recovery",
    aliases: ["recovery time objective", "downtime"],
    definition:
      "The recovery time objective: the longest time that a service may be unavailable after a failure. A drill reports the longest actual outage.",
  },
  zone: {
    name: "Zone",
    topic: "Disaster recovery",
    aliases: ["availability zone", "data center", "failure domain", "site"],
    definition:
      "A group of hosts that can fail together, such as a data center. etcd survives the loss of a zone only if a majority of its voting members is in the other zones.",
  },
  "fault-injection": {
    name: "Fault injection",
    topic: "Disaster recovery",
    aliases: ["chaos testing"],
    definition:
      "Causing a failure on purpose, such as a killed process, packet loss or a full disk, to observe how a system responds and to practice recovery.",
  },
} satisfies Record<string, GlossaryEntry>;

export type GlossaryId = keyof typeof entries;

export const GLOSSARY: Readonly<Record<GlossaryId, GlossaryEntry>> = entries;

/** In reading order: by topic, and basic terms first. */
export const GLOSSARY_IDS = Object.keys(entries) as readonly GlossaryId[];

/** Case and punctuation do not matter in a search: "pre vote" finds "Pre-vote", and "--data-dir" finds "data-dir". */
const normalize = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[\s_`-]+/g, " ")
    .trim();

/**
 * Finds the entries that contain every word of the query. Exact names come first, then exact aliases, partial names
 * and aliases, and last the matches in a definition. An empty query finds all entries.
 */
export function searchGlossary(query: string, scope: "names" | "definitions"): GlossaryId[] {
  const wanted = normalize(query);
  const matches = (text: string): boolean => wanted.split(" ").every((word) => normalize(text).includes(word));
  const rank = ({ name, aliases, definition }: GlossaryEntry): number => {
    const names = [name, ...aliases].join(" ");
    return [
      normalize(name) === wanted,
      aliases.some((alias) => normalize(alias) === wanted),
      matches(names),
      scope === "definitions" && matches(`${names} ${definition}`),
    ].indexOf(true);
  };
  return GLOSSARY_IDS.map((id) => ({ id, rank: rank(GLOSSARY[id]) }))
    .filter((hit) => hit.rank >= 0)
    .sort((a, b) => a.rank - b.rank)
    .map((hit) => hit.id);
}
