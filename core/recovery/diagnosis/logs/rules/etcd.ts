/** The messages of etcd itself. Its clients quote many of them. */
import { generic, message, repeated, report } from "./message.ts";

const UNRESOLVED = "The DNS name in a member's peer URL does not resolve.";
const CERTIFICATE_FILES = [".crt", ".key", ".pem"];
const SLOW_REQUEST = ["apply request took too long", "took too long * to execute", "apply entries took too long"];

/** Startup errors are wrapped in "discovery failed" and similar messages, so the system's own error comes first. */
const HOST = [
  message("disk-full", ["no space left on device", "disk quota exceeded"], generic),
  message("file-descriptors-exhausted", ["too many open files", "limit of etcd process is too low"], generic),
  message(
    "file-descriptors-exhausted",
    ["of the file descriptor limit is used", "of file descriptors are used"],
    repeated,
  ),
  message("disk-error", ["input/output error", "read-only file system", "structure needs cleaning"], generic),
  message(
    "certificate-unreadable",
    CERTIFICATE_FILES.flatMap((end) => [`${end}: permission denied`, `${end}: no such file`]),
    generic,
  ),
  message("certificate-unreadable", ["tls: private key does not match", "tls: failed to find any PEM data"], generic),
  message("invalid-configuration", ["failed to verify flags", "error verifying flags"]),
  message("permission-denied", ["cannot access data directory", "cannot access member directory"]),
  message("permission-denied", ["cannot write to member directory", "cannot write to WAL directory"]),
  message("permission-denied", ["failed to list data directory * denied", "error listing data dir"]),
  message(
    "permission-denied",
    ["open /*: permission denied", "mkdir *: permission denied", "member/*: permission denied"],
    generic,
  ),
  message("permission-denied", ["failed to open WAL * permission denied", "open wal error * permission denied"]),
  message("disk-error", ["failed to save Raft hard state and entries", "save state and entries error"]),
  message("data-directory-locked", ["db file is flocked by another process", "another etcd process is using"]),
  message("ignored", ["failed to lock file", "failed to purge * file already locked"]),
  message("data-directory-locked", "fileutil: file already locked"),
  message("address-changed", "bind: cannot assign requested address", generic),
  message("address-in-use", "bind: address already in use", generic),
  message("out-of-memory", ["runtime: out of memory", "cannot allocate memory"], generic),
  message("out-of-memory", ["Killed process (etcd)", "etcd.service: Failed with result 'oom-kill'"]),
];

const FILES = [
  message("database-behind-snapshot", [
    "failed to recover v3 backend from snapshot",
    "recovering backend from snapshot error",
  ]),
  message("database-behind-snapshot", ["failed to find database snapshot file", "snap: snapshot file doesn't exist"]),
  message("database-behind-snapshot", "database file * does not match with snapshot"),
  message("database-behind-snapshot", "database file * of the backend is missing"),
  message("database-corrupt", "failed to get all reachable pages"),
  message("database-corrupt", ["Page expected to be:", "but self identifies as", "has unexpected type/flags"]),
  message("database-corrupt", "page 1 already freed"),
  message("database-corrupt", ["invalid freelist page", "invalid page type", "above high water mark"]),
  message(
    "database-corrupt",
    ["invalid database", "checksum error", "file size too small"].map((error) => `open database * ${error}`),
  ),
  message("database-corrupt", ["range failed to find revision pair", "range cannot find rev"]),
  message("database-corrupt", ["failed to unmarshal mvccpb.KeyValue", "cannot unmarshal event"]),
  message("database-corrupt", "couldn't read members from backend"),
  message("database-corrupt", ["fatal error: fault", "signal SIGBUS", "unexpected fault address"]),
  message("database-corrupt", ["/bbolt", "boltdb/bolt"], { afterPanic: /out of range|assertion/ }),
  // This goroutine only panics with the errors of a check of the pages.
  message("database-corrupt", "bbolt.(*DB).freepages.func", { afterPanic: /./ }),
  // A key that is not a revision, as in etcd-io/etcd#15140. etcd 3.6 checks its length first.
  message("database-corrupt", "mvcc.bytesToRev", { afterPanic: /out of range/ }),
  message("database-corrupt", ["panic: invalid revision length", "invalid separator in bucket key"]),
  message("wal-repaired", "repaired WAL"),
  message("wal-corrupt", ["walpb: crc mismatch", "wal: crc mismatch"]),
  message("wal-corrupt", "max entry size limit exceeded"),
  message("wal-missing", ["wal: file not found", "wal: file sequence numbers"]),
  message("wal-corrupt", "cannot use none as id"),
  // The WAL has no metadata. etcd 3.7 then crashes with only a nil pointer.
  message("wal-corrupt", "restarting local member", { with: /"local-member-id": ?"0"/ }),
  message("wal-corrupt", "state.commit 1 is out of range"),
  // Since 3.5.36, 3.6.17 and 3.7.4.
  message(
    "wal-corrupt",
    [
      "adjusted commit index is ahead of the last WAL entry",
      "adjusted commit index 1 exceeds the last WAL entry index",
    ],
    {
      summary:
        "etcd refuses --force-new-cluster, because the write-ahead log (WAL) ends before the database's last entry. Remove that flag.",
    },
  ),
  message("wal-corrupt", ["proto: Record:", "discovery failed: proto:", "etcdmain: proto:"]),
  message("wal-corrupt", ["wal: slice bounds out of range", "wal: conflicting metadata", "wal: snapshot not found"]),
  message("wal-corrupt", ["failed to read WAL", "failed to repair WAL", "read wal error", "WAL error * be repaired"]),
];

export const JOINS_SINGLE_MEMBER = message("member-not-added", "member count is unequal", {
  with: /Members:\[&\{[^&]{1,1024}\}\] RemovedMemberIDs:\[\]/,
  summary: "The member has no data, and the cluster that it tries to join has only one member and does not list it.",
});

export const V2_WAL = message("v2-data", "detected disallowed v2 WAL", {
  summary: "The member's write-ahead log (WAL) has requests of etcd's v2 API, which this release refuses.",
});

const MEMBERSHIP = [
  message("member-data-lost", "has already been bootstrapped", { with: /member|^\S{0,16} ?has/ }),
  message("member-data-lost", ["tocommit(1) is out of range", "Was the raft log corrupted, truncated, or lost"]),
  message("member-removed", ["permanently removed from the cluster", "data-dir used by this member must be removed"]),
  // etcd gives up, and then reports that its URLs do not match.
  message(
    "join-failed",
    [
      "netutil: could not resolve host",
      "failed to resolve URL Host; returning",
      "to match --initial-cluster * (failed to resolve",
    ],
    { summary: UNRESOLVED },
  ),
  JOINS_SINGLE_MEMBER,
  message("member-not-added", ["error validating peerURLs", "member count is unequal", "while checking PeerURLs"]),
  message("initial-cluster-mismatch", "couldn't find local name"),
  message("initial-cluster-mismatch", [
    "but missing from --initial-",
    "to match --initial-cluster",
    "--initial-cluster must include",
  ]),
  message("join-failed", "cannot fetch cluster info from peer urls"),
  message("cluster-id-mismatch", "cluster ID mismatch", generic),
  message(
    "stale-learners",
    ["discovery failed", "bootstrap failed"].map((start) => `${start} * too many learner member`),
  ),
  message("learner-stuck", "too many learner member"),
  message("v2-data", ["illegal v2store content", "disallowed custom content in v2store"]),
  V2_WAL,
  message("version-mismatch", ["invalid downgrade; server version is lower", "cluster cannot be downgraded"]),
  message("version-mismatch", [
    "invalid downgrade; (current version",
    "invalid downgrade; server version is not allowed",
  ]),
  message("version-mismatch", ["incompatible with current running cluster", "Failed to validate schema"]),
  message("invalid-configuration", "flag provided but not defined"),
  message("invalid-configuration", ["invalid value * for flag -", "invalid value * for ETCD_"]),
  report("etcdctl-conflict", "conflicting environment variable", { with: /ETCDCTL_/, topic: /(ETCDCTL_[A-Z_]{1,32})/ }),
  message("invalid-configuration", "conflicting environment variable"),
  message("invalid-configuration", ["error setting up initial cluster", "initial cluster * has duplicate url"]),
  message("invalid-configuration", ["TLS key/cert * must be provided", "cannot listen on TLS for"]),
  message("invalid-configuration", ["etcd on unsupported platform without", "Refusing to run etcd on unsupported"]),
];

const ALARMS = [
  message("alarm-disarmed", "alarm disarmed"),
  message("nospace", ["alarm raised", "alarm NOSPACE raised"], { with: /NOSPACE/ }),
  message("nospace", "message exceeded backend quota"),
  message("nospace", ["database space exceeded", "etcdserver: no space"]),
  message("nospace", ["/health false", "/health error", "alarm:NOSPACE", "Active Alarm(s)"], { with: /NOSPACE/ }),
  // talosctl etcd alarm list
  report("nospace", "NOSPACE", { with: /^\S{1,253} {2,64}[\da-f]{8,16} {2,64}NOSPACE$/ }),
  message("data-inconsistent", "found data inconsistency with peers"),
  message("data-inconsistent", [
    "found different hash",
    "found hash mismatch",
    "Detected compaction hash mismatch",
    "then hashes must match",
  ]),
  message("data-inconsistent", "etcdserver: corrupt cluster"),
  message(
    "data-inconsistent",
    ["alarm * raised", "/health false", "/health error", "alarm:CORRUPT", "Active Alarm(s)"],
    {
      with: /CORRUPT/,
    },
  ),
];

/** These are the errors of "rejected connection", of the prober, and of clients. */
const TLS = [
  message("certificate-not-yet-valid", "is not yet valid: current time * is before", generic),
  message("certificate-expired", ["certificate has expired", "tls: expired certificate"], generic),
  message("certificate-name-mismatch", "does not match any of DNSNames"),
  message(
    "certificate-name-mismatch",
    ["x509: certificate is valid for", "doesn't contain any IP SANs", "not valid for any names"],
    generic,
  ),
  message(
    "certificate-rejected",
    ["signed by unknown authority", "tls: unknown certificate", "incompatible key usage"],
    generic,
  ),
  message("certificate-rejected", "tls: bad certificate", generic),
  message("certificate-rejected", ["didn't provide a certificate", "tls: certificate required"], {
    ...generic,
    ...repeated,
  }),
  message(
    "tls-mismatch",
    ["does not look like a TLS handshake", "HTTP response to HTTPS client", "tls: oversized record"],
    { ...generic, ...repeated },
  ),
  message("connection-closed", "rejected connection", generic),
];

export const AVAILABILITY = [
  message("ignored", ["failed to publish local member * cancel", "publish error * cancel", "publish * server stopped"]),
  message("no-quorum", ["failed to publish local member", "publish error: etcdserver"]),
  message("no-quorum", "is starting a new election", repeated),
  message("no-quorum", ["/health * no leader", "no leader at term"], repeated),
  // Each election ends all watches of a client at once, so the number of lines says nothing.
  report("no-leader", ["etcdserver: no leader", "client: etcd member * has no leader"], {
    becomes: { problem: "no-quorum", afterMs: 30_000 },
    endedBy: ["leader-elected"],
  }),
  message("peer-unreachable", ["failed resolving host", "failed to resolve URL Host"], {
    endedBy: ["ready", "started-empty", "resumed"],
    topic: /lookup ([\w.-]{1,253})/,
    summary: UNRESOLVED,
  }),
  message("peer-unreachable", ["prober detected unhealthy status", "health check for peer * could not connect"]),
  message("peer-unreachable", ["failed to reach the peer URL"], repeated),
  message("clock-drift", ["prober found high clock drift", "clock difference against peer"]),
  message("slow-disk", ["slow fdatasync", "sync duration of * expected less than", "wal: sync duration of"]),
  message("leader-overloaded", "failed to send out heartbeat on time", repeated),
  message("leader-overloaded", "server is likely overloaded", repeated),
  message("stopped-by-signal", ["received signal; shutting down", "received * signal, shutting down"], generic),
  message("large-response", SLOW_REQUEST, { with: /range_response_count:\d{1,10} size:\d{7}/ }),
  message("slow-request", SLOW_REQUEST),
  message("slow-read-index", ["waiting for ReadIndex response took too long", "timed out waiting for read index"]),
  message("leader-lost", ["lost leader * at term", "since quorum is not active"]),
  message("peer-disconnected", ["sending buffer is full", "receiving buffer is full"]),
  message("peer-disconnected", "peer * became inactive"),
  message("peer-disconnected", ["lost TCP streaming connection", "lost the TCP streaming connection"]),
  message("peer-disconnected", ["failed to get cluster response", "could not get cluster response"]),
  message("removed-peer", ["message from removed member", "stream from * peer * it was removed"]),
  message("unknown-peer", ["failed to find remote peer in cluster", "failed to find member * in cluster"]),
  message("reconfiguration-refused", [
    "etcdserver: unhealthy cluster",
    "rejecting member",
    "not adding self to cluster",
  ]),
];

const RESUMING = ["restarting local member", "restarting member * in cluster"];
const ownId = { topic: /(?:"local-member-id": ?"|starting member )([\da-f]{8,16})/ } as const;
/** A cluster that has never elected a leader has one entry for each member. */
export const RESUMED_WITH_DATA = message("resumed", RESUMING, { with: /commit[- ]index(?:": ?| )\d\d/, ...ownId });

export const CONTEXT = [
  message("process-started", "Running:", { with: /"args"/, shownAs: "The etcd process started." }),
  message("process-started", "etcd Version:"),
  message("process-started", "starting an etcd server"),
  message("forced-new-cluster", ["forcing restart member", "forcing restart of member"]),
  RESUMED_WITH_DATA,
  message("resumed", RESUMING, ownId),
  message("started-empty", ["starting local member", "starting member * in cluster"], ownId),
  message("first-term", "became follower at term", { with: /at term 1(?:"|$)/ }),
  // Only a restore writes a Raft snapshot at the first term.
  message("restored", "newRaft * [peers:", { with: /\], term: 1, commit: \d{1,2}, applied: [1-9]/ }),
  message("settings", "closing etcd server"),
  message("settings", "has * initialized", { with: /"data-dir"/ }),
  message("settings", "name =", { with: /(?:^|: )name = /, ...generic }),
  message("settings", "member dir =", generic),
  message("settings", "dedicated WAL dir ="),
  message("settings", "initial advertise peer URLs ="),
  message("settings", ["starting with peer TLS", "peerTLS: cert"]),
  message("settings", ["starting with client TLS", "ClientTLS: cert"]),
  message("settings", "switched to configuration voters"),
  message("ready", ["ready to serve client requests", "published local member to cluster"]),
  // The first election of a cluster has an entry of its own, so that later ones do not displace it.
  message("leader-elected", ["elected leader * at term", "became leader at term"], { with: /at term 2\b/ }),
  message("leader-elected", ["elected leader * at term", "changed leader from", "became leader at term"]),
  message("vote-requested", ["sent MsgVote request to", "sent MsgPreVote request to"], {
    topic: /request to ([\da-f]{8,16})\b/,
  }),
  message("peer-connected", "peer * became active"),
  message("peer-removed", ["removed remote peer", "removed peer"], generic),
  message("promoted", "promote member", { with: /"promote member"|promote member \w{1,16} in cluster/ }),
  message("defragmented", "finished defragment"),
  message("routine", ["finished scheduled compaction", "compact tree index", "saved snapshot"], generic),
  // Unlike routine work, this is also logged by a member that does not serve.
  message("ignored", "request stats", generic),
];

/** What ends etcd without a known reason. `match.ts` also gives it to any record with a fatal level. */
export const UNKNOWN_FAILURE = message("fatal-error", ["discovery failed", "failed to start etcd"], generic);

export const FAILURES = [HOST, FILES, MEMBERSHIP, ALARMS, TLS].flat();
