/**
 * The settings of etcd, etcdctl and etcdutl 3.5 to 3.7, and what their values are. What is not listed is not passed, so
 * a setting of another release cannot name a file that the lab has not translated.
 */

export type Kind =
  /** a flag that needs no value */
  | "switch"
  /** neither a file nor an address */
  | "text"
  | "path"
  | "dial"
  | "listen"
  | "dns-domain"
  /** NAME=URL,... */
  | "members"
  | "auth-token"
  | "config-file"
  | "log-outputs"
  | "log-rotation"
  /** a mapping in the config file */
  | "section";

export type Settings = ReadonlyMap<string, Kind>;

const settings = (names: Partial<Record<Kind, string>>): Settings =>
  new Map(Object.entries(names).flatMap(([kind, list]) => list.split(/\s+/).map((name) => [name, kind as Kind])));

/** Each flag is also a variable, such as ETCD_DATA_DIR. */
export const SERVER_FLAGS = settings({
  switch: `auto-tls client-cert-auth discovery-insecure-skip-tls-verify discovery-insecure-transport
    enable-distributed-tracing enable-grpc-gateway enable-log-rotation enable-pprof enable-v2
    experimental-compact-hash-check-enabled experimental-enable-distributed-tracing experimental-enable-lease-checkpoint
    experimental-enable-lease-checkpoint-persist experimental-initial-corrupt-check experimental-memory-mlock
    experimental-peer-skip-client-san-verification experimental-stop-grpc-service-on-defrag
    experimental-txn-mode-write-with-shared-buffer force-new-cluster h help initial-election-tick-advance memory-mlock
    peer-auto-tls peer-client-cert-auth peer-skip-client-san-verification pre-vote socket-reuse-address
    socket-reuse-port strict-reconfig-check unsafe-no-fsync version
    cluster-active-size cluster-remove-delay cluster-sync-interval config force max-result-buffer max-retry-attempts
    peer-election-timeout peer-heartbeat-interval retry-interval snapshot v vv`,
  text: `auth-token-ttl auto-compaction-mode auto-compaction-retention backend-batch-interval backend-batch-limit
    backend-bbolt-freelist-type bcrypt-cost bootstrap-defrag-threshold-megabytes cipher-suites
    client-cert-allowed-hostname compact-hash-check-time compaction-batch-limit compaction-sleep-interval
    corrupt-check-time cors discovery-dial-timeout discovery-fallback discovery-keepalive-time
    discovery-keepalive-timeout discovery-password discovery-request-timeout discovery-srv-name
    discovery-token discovery-user distributed-tracing-instance-id distributed-tracing-sampling-rate
    distributed-tracing-service-name downgrade-check-time election-timeout
    experimental-bootstrap-defrag-threshold-megabytes experimental-compact-hash-check-time
    experimental-compaction-batch-limit experimental-compaction-sleep-interval experimental-corrupt-check-time
    experimental-distributed-tracing-instance-id experimental-distributed-tracing-sampling-rate
    experimental-distributed-tracing-service-name experimental-downgrade-check-time experimental-enable-v2v3
    experimental-max-learners experimental-snapshot-catchup-entries experimental-warning-apply-duration
    experimental-warning-unary-request-duration experimental-watch-progress-notify-interval feature-gates
    grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout heartbeat-interval host-whitelist
    initial-cluster-state initial-cluster-token log-format log-level logger max-concurrent-streams max-learners
    max-request-bytes max-snapshots max-txn-ops max-wals metrics name peer-cert-allowed-cn peer-cert-allowed-hostname
    proxy proxy-dial-timeout proxy-failure-wait proxy-read-timeout proxy-refresh-interval proxy-write-timeout
    quota-backend-bytes raft-read-timeout raft-write-timeout self-signed-cert-validity snapshot-catchup-entries
    snapshot-count tls-max-version tls-min-version v2-deprecation warning-apply-duration warning-unary-request-duration
    watch-progress-notify-interval`,
  path: `cert-file client-cert-file client-crl-file client-key-file data-dir discovery-cacert discovery-cert discovery-key
    key-file peer-cert-file peer-client-cert-file peer-client-key-file peer-crl-file peer-key-file peer-trusted-ca-file
    trusted-ca-file wal-dir`,
  dial: `advertise-client-urls discovery discovery-endpoints discovery-proxy distributed-tracing-address
    experimental-distributed-tracing-address initial-advertise-peer-urls`,
  listen: "listen-client-http-urls listen-client-urls listen-metrics-urls listen-peer-urls",
  members: "initial-cluster",
  "dns-domain": "discovery-srv",
  "auth-token": "auth-token",
  "config-file": "config-file",
  "log-outputs": "log-outputs",
  "log-rotation": "log-rotation-config-json",
});

export const SERVER_VARIABLES: Settings = new Map([
  ...SERVER_FLAGS,
  ...settings({ text: "client-debug unsupported-arch verify" }),
]);

export const CONFIG_KEYS: Settings = new Map([
  ...[...SERVER_FLAGS].filter(([, kind]) => kind !== "config-file"),
  ...settings({
    text: "experimental-snapshot-catch-up-entries",
    section: "client-transport-security discovery-config peer-transport-security socket-options",
  }),
]);

/** The keys in the sections of a config file. */
export const SECTION_KEYS = settings({
  text: `allowed-cn allowed-hostname auto-tls client-cert-auth dial-timeout insecure-skip-tls-verify insecure-transport
    keepalive-time keepalive-timeout max-recv-bytes max-request-bytes password request-timeout reuse-address reuse-port
    server-name skip-client-san-verification token username`,
  path: "cacert cert cert-file client-cert-file client-key-file key key-file trusted-ca-file",
  dial: "endpoints",
  section: "auth client secure",
});

/** Of etcdctl and etcdutl. --prefix takes a value in `check`. */
export const TOOL_FLAGS = settings({
  switch: `auto-compact auto-defrag cluster count-only debug detail force from-key h help hex i ignore-lease ignore-value
    insecure-discovery insecure-skip-tls-verify insecure-transport interactive keys keys-only l learner listen
    mark-compacted no-password once physical prefix prev-kv print-value-only progress-notify range skip-hash-check stream
    with-v3`,
  text: `auth-jwt-token bump-revision command-timeout consistency dial-timeout discovery-srv-name initial-cluster-token
    initial-memory-map-size keepalive-time keepalive-timeout lease limit load max-create-rev max-mod-rev max-recv-bytes
    max-request-bytes min-create-rev min-mod-rev name new-user-password order password rev sort-by target-version timeout
    ttl user w write-out`,
  path: "backup-dir backup-wal-dir cacert cert data-dir key wal-dir",
  dial: "endpoints initial-advertise-peer-urls peer-urls",
  members: "initial-cluster",
});

export const TOOL_VARIABLES: Settings = new Map([
  ...TOOL_FLAGS,
  ...settings({ text: "api watch-key watch-range-end" }),
]);
