/** What the messages of a log can mean: problems, which can be causes; symptoms, which cannot; and context. */

const MINUTE = 60_000;

export type ContextId =
  | "process-started"
  | "settings"
  | "started-empty"
  | "resumed"
  | "first-term"
  | "restored"
  | "pod-started"
  | "client-served"
  | "endpoint-healthy"
  | "endpoint-answered"
  | "endpoint-leads"
  | "etcd-frame"
  | "other-frame"
  | "ready"
  | "leader-elected"
  | "peer-connected"
  | "peer-removed"
  | "promoted"
  | "alarm-disarmed"
  | "defragmented"
  | "rejoining"
  | "addresses-checked"
  | "vote-requested"
  | "component-ready"
  | "api-server-reached"
  | "fatal-line"
  | "unit-failed"
  | "line-before-exit"
  | "ignored"
  | "routine";

export interface Problem {
  /** one sentence */
  readonly summary: string;
  /** etcd exits or does not finish starting. It is over when etcd serves, or when a later start fails differently. */
  readonly fatal?: true;
  /** A restart does not end it. */
  readonly persistent?: true;
  readonly endedBy?: readonly ContextId[];
  /** Its message repeats while it lasts, so it is over if etcd has logged for this long without it. */
  readonly quietMs?: number;
  /** It is in another component of the control plane. */
  readonly isOutside?: true;
}

const fatal = (summary: string): Problem => ({ summary, fatal: true });
const connection = (summary: string, quietMs: number): Problem => ({
  summary,
  endedBy: ["peer-connected", "peer-removed"],
  quietMs,
});

/** A restart of etcd does not end it. */
const outside = (summary: string, ending: Pick<Problem, "endedBy" | "quietMs">): Problem => ({
  summary: `${summary} The problem is not in etcd.`,
  isOutside: true,
  persistent: true,
  ...ending,
});
const UNTIL_STARTED = { endedBy: ["component-ready"] } as const;
const RECURS = { quietMs: 30 * MINUTE } as const;

/** The most likely cause comes first. */
export const PROBLEMS = {
  "cluster-forced": fatal("The member was forced into a new cluster."),
  "disk-full": fatal("The disk of etcd's data directory is full."),
  "disk-error": fatal("etcd cannot read or write its files: the disk fails, or is mounted read-only."),
  "permission-denied": fatal("etcd has no permission to use its data directory."),
  "database-behind-snapshot": fatal("The database is older than the member's newest Raft snapshot."),
  "database-corrupt": fatal("The database file is damaged."),
  "wal-corrupt": fatal("The write-ahead log (WAL) is damaged."),
  "wal-missing": fatal("A file of the write-ahead log (WAL) is missing."),
  "member-removed": fatal("The member was removed from the cluster, and cannot rejoin with its old data."),
  "member-data-lost": fatal("The cluster knows this member, but it has lost its data or its newest entries."),
  "member-not-added": fatal(
    "The member was not added to the cluster, or --initial-cluster differs from the member list.",
  ),
  "address-changed": fatal("etcd is configured with an IP address that is not, or is no longer, this host's."),
  "address-in-use": fatal("Another process is listening on etcd's port."),
  "data-directory-locked": fatal("Another process has locked etcd's files, or opening the database is very slow."),
  "version-mismatch": fatal("This release of etcd is not compatible with its data or its cluster."),
  "v2-data": fatal("The member has etcd v2 data, which this release refuses."),
  "stale-learners": fatal("etcd refuses to start, because its database lists too many members as learners."),
  "certificate-unreadable": fatal("etcd cannot load a certificate or its key."),
  "initial-cluster-mismatch": fatal("The member's name or peer URL does not match its entry in --initial-cluster."),
  "invalid-configuration": fatal("etcd rejects one of its settings."),
  "out-of-memory": fatal("etcd ran out of memory."),
  "image-unavailable": {
    summary: "The kubelet cannot pull the image of etcd's container.",
    endedBy: ["process-started", "ready"],
    quietMs: 30 * MINUTE,
  },
  "pod-unschedulable": { summary: "Kubernetes cannot schedule etcd's pod on any node.", endedBy: ["pod-started"] },
  "data-inconsistent": {
    summary: "The members have different data at the same revision.",
    persistent: true,
    endedBy: ["alarm-disarmed"],
  },
  "cluster-id-mismatch": connection("Members that should be one cluster belong to two different clusters.", 5 * MINUTE),
  nospace: {
    summary: "The database reached its quota, so etcd raised the NOSPACE alarm and refuses writes.",
    persistent: true,
    endedBy: ["alarm-disarmed", "defragmented"],
  },
  "file-descriptors-exhausted": {
    summary: "etcd is running out of file descriptors, which it needs for connections and files.",
    quietMs: 30 * MINUTE,
  },
  "token-mismatch": outside("K3s or RKE2 has another token than the one that encrypted its datastore.", UNTIL_STARTED),
  "bootstrap-files-newer": outside(
    "K3s or RKE2 exits, because some of its credentials are newer than their copy in the datastore.",
    UNTIL_STARTED,
  ),
  "server-settings-differ": outside(
    "K3s or RKE2 cannot join, because its settings differ from the cluster's.",
    UNTIL_STARTED,
  ),
  "join-token-rejected": outside("K3s or RKE2 cannot join, because its token is not accepted.", UNTIL_STARTED),
  "kubelet-certificate-expired": outside("The kubelet's client certificate has expired.", {
    endedBy: ["api-server-reached"],
  }),
  "swap-enabled": outside("The kubelet does not start, because swap is on.", UNTIL_STARTED),
  "runtime-unavailable": outside("The container runtime does not answer, so no pod starts.", UNTIL_STARTED),
  "component-certificate-unreadable": outside(
    "A component of the control plane cannot load a certificate or its key.",
    UNTIL_STARTED,
  ),
  "peer-url-taken": {
    summary: "The server cannot join, because an old member of the cluster has its peer URL.",
    endedBy: ["started-empty", "ready"],
  },
  "advertised-address-unknown": {
    summary:
      "An etcd member advertises an address that Talos does not know as a control-plane node's, such as the VIP.",
    endedBy: ["addresses-checked"],
  },
  "certificate-not-yet-valid": connection("A certificate is not valid yet, so a clock is or was wrong.", 30 * MINUTE),
  "certificate-expired": connection("A certificate has expired, so TLS connections are rejected.", 30 * MINUTE),
  "certificate-name-mismatch": connection("A certificate does not list the address that it is used for.", 30 * MINUTE),
  "certificate-rejected": connection(
    "TLS connections fail, because one side rejects the other's certificate.",
    30 * MINUTE,
  ),
  "tls-mismatch": connection("One side of a connection uses TLS, and the other does not.", 30 * MINUTE),
  "v2-api-disabled": {
    summary: "The client uses etcd's v2 API, which is off by default since etcd 3.4 and was removed in 3.6.",
    quietMs: 30 * MINUTE,
  },
  "join-failed": fatal("The member has no data and tries to join a cluster, but reaches none of its members."),
  "no-quorum": {
    summary: "The member has no quorum: it is not in contact with a majority of the cluster.",
    endedBy: ["leader-elected", "ready"],
    quietMs: 30 * MINUTE,
  },
  // etcd can be the process that uses the memory.
  "host-out-of-memory": {
    summary: "The host is out of memory, so the kernel kills processes.",
    isOutside: true,
    ...UNTIL_STARTED,
    ...RECURS,
  },
  "api-certificate-expired": outside("The API server's certificate has expired.", RECURS),
  "secrets-undecryptable": outside("The API server lacks the key or the provider that encrypted its Secrets.", RECURS),
  // The kubelet reads its manifests every 20 seconds.
  "manifest-invalid": outside("The kubelet cannot read the manifest of a static pod.", { quietMs: 2 * MINUTE }),
  "control-plane-image-unavailable": outside("The kubelet cannot pull an image that the control plane needs.", RECURS),
  "node-password-rejected": outside("K3s or RKE2 rejects the node, because another node has had its name.", RECURS),
  "removed-peer": connection(
    "Another member was removed from the cluster, but tries to rejoin with its old data.",
    15 * MINUTE,
  ),
  "learner-stuck": {
    summary: "No member can join, because an earlier learner was never promoted.",
    endedBy: ["promoted", "peer-removed", "process-started", "ready"],
    quietMs: 30 * MINUTE,
  },
  "slow-disk": {
    summary: "The disk is too slow for etcd: an fsync took more than a second.",
    persistent: true,
    quietMs: 60 * MINUTE,
  },
  "peer-unreachable": connection("Another member cannot be reached.", 2 * MINUTE),
  "leader-overloaded": {
    summary: "The leader sends its heartbeats late, because its disk is slow or it lacks CPU time.",
    quietMs: 30 * MINUTE,
  },
  "clock-drift": { summary: "The members' clocks differ by more than a second.", quietMs: 5 * MINUTE },
  "stopped-by-signal": {
    summary: "etcd did not crash: another program stopped it with a signal.",
    endedBy: ["process-started", "ready"],
  },
  "client-certificate-expired": outside(
    "The API server rejects the expired certificate of a client, such as kubectl, a kubelet or the scheduler.",
    RECURS,
  ),
  "webhook-unavailable": outside(
    "The API server refuses requests, because it cannot call an admission webhook.",
    RECURS,
  ),
  "api-service-unavailable": outside("An APIService is unavailable, so namespaces cannot be deleted.", RECURS),
} as const satisfies Record<string, Problem>;

/** The symptoms that can be a verdict, the most telling first. */
export const SYMPTOM_GROUPS = {
  /** These explain why a component exits. */
  reasons: {
    "sqlite-error": "The datastore is SQLite, which is locked or damaged. The problem is not in etcd.",
    "dqlite-error":
      "The datastore is dqlite, which does not start or has a damaged Raft segment. The problem is not in etcd.",
    "kubelet-without-credentials":
      "The kubelet exits, because it has no valid client certificate. The problem is not in etcd.",
  },
  /** etcd does not start or join, or refuses a request. */
  etcdFails: {
    "etcdctl-conflict": "etcdctl did not run, because one of its flags is also set as a variable.",
    "crash-loop": "The kubelet keeps restarting etcd, whose container exits (CrashLoopBackOff).",
    "data-directory-not-empty":
      "kubeadm refuses to set up etcd, because its data directory is not empty. Keep a copy: it may have a cluster's data.",
    "member-exists":
      "The cluster already lists a member with this peer URL, such as one from an earlier attempt to join.",
    "reconfiguration-refused": "A membership change was refused, because too few members are healthy.",
    "member-unstarted": "A member was added to the cluster, but has never started.",
    "join-timeout": "kubeadm added a member to etcd, but the cluster did not become available with it.",
    "authentication-refused": "etcd has authentication enabled, and refused a client's credentials or permissions.",
    "api-not-found":
      "The server at the client's URL does not serve etcd's v3 API over HTTP. Check the port, and etcd's enable-grpc-gateway.",
    "request-too-large": "etcd refused a request that is larger than its --max-request-bytes.",
    "disaster-recovery-off":
      "Bitnami's start script found too few healthy members, and restored no snapshot, because disaster recovery is off. That does not show that data is lost. Do not turn it on now: a pod that starts would delete its data, and restore an old snapshot.",
    "cluster-not-responding": "Bitnami's start script found no healthy member of the cluster.",
    "waiting-to-join":
      "Talos has not started etcd: the node waits to join a cluster. Either the cluster was never bootstrapped, or the node does not reach it.",
    "learner-behind": "A new member is still a learner. That is normal for a few seconds after it joins.",
  },
  /** The other components then fail too. */
  etcdIsUnavailable: {
    "connection-refused": "etcd refused connections, so it was not listening at that address.",
    "connection-timeout": "Connections to etcd timed out, or had no route.",
    "no-leader": "A member had no leader. That is normal during an election; if it lasts, the member has no quorum.",
    "cluster-check-failed": "kubeadm's check of the etcd cluster failed.",
    "members-down": "An alert reports that members are down. It also fires if only their metrics cannot be scraped.",
    "probe-failed": "etcd fails the kubelet's probes.",
    "health-check-failed": "k0s reports that etcd fails its health check. That is normal only while etcd starts.",
    "api-server-without-etcd": "The API server cannot use etcd.",
  },
  componentFails: {
    "node-disk-full": "A component other than etcd reports that a disk is full.",
    "sandbox-failed": "The container runtime cannot create the pods of the control plane. The problem is not in etcd.",
    "component-crash-loop": "The kubelet keeps restarting a component of the control plane other than etcd.",
    "preflight-failed": "A preflight check of kubeadm failed. The problem is not in etcd.",
    "join-failed-at-server": "kubeadm cannot join: its token is not valid, or it does not reach the API server.",
    "server-not-ready":
      "The server that K3s or RKE2 joins answers 503: it runs, but is not ready, as when its etcd has no quorum. If all servers were stopped, it may wait for the servers that wait for it.",
    "server-unreachable": "K3s or RKE2 does not reach the server that it joins.",
    "api-server-untrusted":
      "A client rejects the API server's certificate: its kubeconfig is from another cluster, or has an address that the certificate lacks. The problem is not in etcd.",
    "api-server-unauthorized":
      "The API server rejects a client's credentials, as it does when a certificate has expired. The problem is not in etcd.",
    "kubelet-down": "The kubelet does not run, or does not report its node as ready.",
    "control-plane-timeout": "kubeadm waited in vain for the kubelet to start the control plane.",
  },
  /** Working clusters log these too. */
  etcdIsDegraded: {
    "database-large": "An alert reports that the database is near its quota, at which etcd refuses writes.",
    "frequent-elections": "An alert reports frequent leader changes. A slow disk, CPU or network can cause them.",
    "unknown-peer":
      "The member refused a peer that is not in its own member list. Either that list is out of date, or the peer belongs to another cluster.",
    "large-response":
      "Requests with responses of a megabyte or more were slow. Look for a client that lists many keys.",
    "slow-request": "Requests were slow. The disk, the CPU, the network or expensive requests can cause that.",
    "slow-read-index": "Reads waited for a leader or a quorum that was slow or absent.",
    "client-error": "A client's requests to etcd failed. The reason is in the logs of the members.",
    "api-server-timeout": "Requests to the API server time out, as they do when etcd is slow or has no quorum.",
    "peer-disconnected": "A peer was slow or disconnected.",
    "database-fragmented": "An alert reports that most of the database file is unused, which defragmentation frees.",
  },
  componentWaits: {
    "lease-lost": "A component lost its leader election, as it does when the API server or etcd is slow or down.",
    "api-server-refused": "The API server does not listen: connections to it are refused.",
    "api-server-unreachable":
      "The API server does not answer. It is down or overloaded, or its address, its load balancer or the network is at fault.",
    "api-server-not-ready": "The API server runs, but is not ready.",
    "server-waiting": "K3s or RKE2 waits for its control plane to start.",
    "talos-waiting": "Talos waits for a service or a component of the control plane.",
    "kubeconfig-missing": "kubectl has no kubeconfig, so it tried localhost:8080. The problem is not in etcd.",
    "pod-network-not-ready": "The kubelet has no pod network, so its node is not ready. The problem is not in etcd.",
    "other-program-crashed": "A program crashed, but its stack shows that it is not etcd.",
  },
} as const;

export const SYMPTOMS = {
  "fatal-error": "etcd exited with an error.",
  "process-exited": "The service exited or failed its health check.",
  "server-exited": "The program that runs etcd exited with an error.",
  "endpoint-unhealthy": "An endpoint failed etcdctl's check.",
  ...SYMPTOM_GROUPS.reasons,
  ...SYMPTOM_GROUPS.etcdFails,
  ...SYMPTOM_GROUPS.etcdIsUnavailable,
  ...SYMPTOM_GROUPS.componentFails,
  ...SYMPTOM_GROUPS.etcdIsDegraded,
  ...SYMPTOM_GROUPS.componentWaits,
  "new-cluster": "etcd began a new, empty cluster.",
  "leader-lost": "The member lost its leader.",
  "connection-closed": "Connections ended during the TLS handshake. With EOF, that is usually a port probe.",
  "wal-repaired": "etcd dropped an incomplete last record of its WAL, which is harmless.",
  "forced-new-cluster":
    "etcd ran with --force-new-cluster. If you set it, remove it: each restart drops the other members.",
} as const;

export type ProblemId = keyof typeof PROBLEMS;
export type SymptomId = keyof typeof SYMPTOMS;
export type Meaning = ProblemId | SymptomId | ContextId;

export const isProblem = (meaning: string): meaning is ProblemId => Object.hasOwn(PROBLEMS, meaning);
export const isSymptom = (meaning: string): meaning is SymptomId => Object.hasOwn(SYMPTOMS, meaning);
const EXIT_LINES: readonly Meaning[] = ["fatal-line", "unit-failed", "line-before-exit"];
/** Any program has these, so they do not show that a log is about etcd. */
export const isExitLine = (meaning: Meaning): boolean => EXIT_LINES.includes(meaning);
const UNEVENTFUL: readonly Meaning[] = [
  ...EXIT_LINES,
  "vote-requested",
  "settings",
  "ignored",
  "routine",
  "first-term",
  "etcd-frame",
  "other-frame",
  "client-served",
];
export const isEvent = (meaning: Meaning): boolean => !UNEVENTFUL.includes(meaning);
export const problemOf = (id: ProblemId): Problem => PROBLEMS[id];
export const isFatal = (meaning: string): boolean => isProblem(meaning) && problemOf(meaning).fatal === true;
