/**
 * Every flag of etcd 3.7 and 3.6 (server/embed/config.go, server/etcdmain/config.go), their former `experimental-*`
 * names, and a few 3.4 flags that old scripts still pass. This table is the single source for flag parsing, environment
 * variables, the config file and help.
 */

export type FlagKind =
  | "string"
  | "bool"
  | "uint"
  | "int"
  | "uint32"
  | "duration"
  | "urls"
  | "origins"
  | "gates"
  | "v2-stage"
  | "minor"
  | "strings"
  | "cluster-state"
  | "fallback"
  | "ignored";

export interface FlagSpec {
  readonly name: string;
  readonly kind: FlagKind;
  readonly initial: string;
  readonly help: string;
  readonly section: string;
  /** Why the flag is unsupported. Any value outside `harmless` is rejected with this reason. */
  readonly refused?: string;
  /**
   * Why the flag has no effect. Released command lines have it, so a value other than the initial one is accepted with
   * a warning.
   */
  readonly noEffect?: string;
  /** values that enable nothing, besides the default */
  readonly harmless?: readonly string[];
  /** The warning that is logged when the flag is used. */
  readonly deprecated?: string;
  /** For experimental-* flags: the current name. */
  readonly means?: string;
}

type Row = readonly [name: string, kind: FlagKind, initial: string, help: string];

const member: readonly Row[] = [
  ["name", "string", "default", "Name of this member; must be unique in the cluster."],
  ["data-dir", "string", "", "Data directory of this member (empty: NAME.etcd)."],
  [
    "wal-dir",
    "string",
    "",
    "Separate directory for the write-ahead log (WAL); by default it is inside the data directory.",
  ],
  ["snapshot-count", "uint", "10000", "Number of committed entries between Raft snapshots on disk."],
  [
    "snapshot-catchup-entries",
    "uint",
    "5000",
    "Number of entries kept in memory after a snapshot so that slow followers can catch up.",
  ],
  ["max-wals", "uint", "5", "Number of WAL segments to keep (0: all)."],
  ["heartbeat-interval", "uint", "100", "Interval between heartbeats, in milliseconds."],
  [
    "election-timeout",
    "uint",
    "1000",
    "Milliseconds without contact from a leader before a member starts an election.",
  ],
  ["initial-election-tick-advance", "bool", "true", "Shorten the first election timeout after startup."],
  ["listen-peer-urls", "urls", "http://localhost:2380", "URLs to listen on for peer connections."],
  ["listen-client-urls", "urls", "http://localhost:2379", "URLs to listen on for client connections (gRPC and HTTP)."],
  [
    "listen-client-http-urls",
    "urls",
    "",
    "URLs to listen on for HTTP clients; if set, --listen-client-urls serves only gRPC.",
  ],
  [
    "quota-backend-bytes",
    "int",
    "0",
    "Database size in bytes above which the NOSPACE alarm is raised (0: 2 GiB, negative: no quota).",
  ],
  ["backend-batch-interval", "duration", "0s", "Maximum time before the backend commits a batch (0: 100ms)."],
  ["backend-batch-limit", "int", "0", "Maximum number of operations before the backend commits a batch (0: 10000)."],
  ["max-txn-ops", "uint", "128", "Maximum number of operations in one transaction."],
  ["max-request-bytes", "uint", "1572864", "Maximum size of a client request, in bytes."],
  ["max-concurrent-streams", "uint32", "4294967295", "Maximum number of concurrent streams per client connection."],
  ["grpc-keepalive-min-time", "duration", "5s", "Minimum interval allowed between a client's keepalive pings."],
  ["grpc-keepalive-interval", "duration", "2h0m0s", "Interval between keepalive pings to idle clients (0: disabled)."],
  ["grpc-keepalive-timeout", "duration", "20s", "Time to wait for a keepalive response before closing the connection."],
  ["max-learners", "int", "1", "Maximum number of learners in the cluster."],
  ["downgrade-check-time", "duration", "5s", "Interval between status checks during a downgrade."],
];

const clustering: readonly Row[] = [
  [
    "initial-advertise-peer-urls",
    "urls",
    "http://localhost:2380",
    "Peer URLs that this member advertises to the other members.",
  ],
  [
    "initial-cluster",
    "string",
    "default=http://localhost:2380",
    "Initial members of the cluster, as comma-separated NAME=URL pairs.",
  ],
  ["initial-cluster-state", "cluster-state", "new", '"new" to bootstrap a cluster, "existing" to join one.'],
  [
    "initial-cluster-token",
    "string",
    "etcd-cluster",
    "Token that makes the cluster ID and member IDs unique to this cluster.",
  ],
  ["advertise-client-urls", "urls", "http://localhost:2379", "Client URLs that this member advertises to clients."],
  ["strict-reconfig-check", "bool", "true", "Reject membership changes that would lose quorum."],
  ["pre-vote", "bool", "true", "Run a pre-vote before incrementing the term and starting an election."],
  ["auto-compaction-retention", "string", "0", "Amount of history that automatic compaction retains (0: disabled)."],
  [
    "auto-compaction-mode",
    "string",
    "periodic",
    'Retention mode: "periodic" (a duration, in hours by default) or "revision" (a number of revisions).',
  ],
  ["force-new-cluster", "bool", "false", "Start a new single-member cluster from this member's data."],
];

const security: readonly Row[] = [
  ["cors", "origins", "*", "Origins allowed for cross-origin (CORS) requests."],
  ["host-whitelist", "string", "*", "Host names accepted in the Host header of HTTP requests."],
];

const tls: readonly Row[] = [
  ["cert-file", "string", "", "Server certificate for client connections."],
  ["key-file", "string", "", "Private key for --cert-file."],
  ["client-cert-file", "string", "", "Certificate that this member presents when it connects as a client."],
  ["client-key-file", "string", "", "Private key for --client-cert-file."],
  ["client-cert-auth", "bool", "false", "Require clients to present a certificate (mTLS)."],
  ["client-crl-file", "string", "", "Certificate revocation list (CRL) for client certificates."],
  ["client-cert-allowed-hostname", "strings", "", "Host names allowed in client certificates."],
  ["trusted-ca-file", "string", "", "CA certificate for verifying client certificates."],
  ["auto-tls", "bool", "false", "Use a generated self-signed certificate for client TLS."],
  ["peer-cert-file", "string", "", "Certificate for peer connections."],
  ["peer-key-file", "string", "", "Private key for --peer-cert-file."],
  ["peer-client-cert-file", "string", "", "Certificate for outgoing peer connections."],
  ["peer-client-key-file", "string", "", "Private key for --peer-client-cert-file."],
  ["peer-client-cert-auth", "bool", "false", "Require peers to present a certificate (mTLS)."],
  ["peer-trusted-ca-file", "string", "", "CA certificate for verifying peer certificates."],
  ["peer-auto-tls", "bool", "false", "Use a generated self-signed certificate for peer TLS."],
  ["peer-crl-file", "string", "", "Certificate revocation list (CRL) for peer certificates."],
  ["peer-cert-allowed-cn", "strings", "", "Common names (CN) allowed in peer certificates."],
  ["peer-cert-allowed-hostname", "strings", "", "Host names allowed in peer certificates."],
  [
    "peer-skip-client-san-verification",
    "bool",
    "false",
    "Do not check a peer's address against the SANs of its certificate.",
  ],
  ["self-signed-cert-validity", "uint", "1", "Validity of generated self-signed certificates, in years."],
  ["cipher-suites", "strings", "", "Allowed TLS cipher suites, comma-separated."],
  ["tls-min-version", "string", "TLS1.2", "Minimum TLS version."],
  ["tls-max-version", "string", "", "Maximum TLS version."],
];

const auth: readonly Row[] = [
  ["auth-token", "string", "simple", 'Auth token type ("simple" or "jwt") and its options.'],
  ["bcrypt-cost", "uint", "10", "bcrypt cost factor for hashing passwords."],
  ["auth-token-ttl", "uint", "300", "Lifetime of an auth token, in seconds."],
];

const discovery: readonly Row[] = [
  [
    "discovery-endpoints",
    "strings",
    "",
    "Endpoints of the discovery service: an etcd cluster through which the initial members find each other.",
  ],
  ["discovery-token", "string", "", "Token that identifies the new cluster in the discovery service."],
  ["discovery-dial-timeout", "duration", "2s", "Timeout for connecting to the discovery service."],
  ["discovery-request-timeout", "duration", "5s", "Timeout for a request to the discovery service."],
  ["discovery-keepalive-time", "duration", "2s", "Interval between keepalive pings to the discovery service."],
  [
    "discovery-keepalive-timeout",
    "duration",
    "6s",
    "Time to wait for a keepalive response before closing the connection.",
  ],
  [
    "discovery-insecure-transport",
    "bool",
    "true",
    "Connect to the discovery service without TLS unless a certificate is given.",
  ],
  ["discovery-insecure-skip-tls-verify", "bool", "false", "Do not verify the certificate of the discovery service."],
  ["discovery-cert", "string", "", "Client certificate for the discovery service."],
  ["discovery-key", "string", "", "Private key for --discovery-cert."],
  ["discovery-cacert", "string", "", "CA certificate for verifying the discovery service."],
  ["discovery-user", "string", "", "User name for the discovery service."],
  ["discovery-password", "string", "", "Password for --discovery-user."],
  ["discovery-fallback", "fallback", "exit", 'Only "exit" is supported: there is no v2 proxy to fall back to.'],
  ["discovery-srv", "string", "", "DNS domain whose SRV records list the initial members."],
  ["discovery-srv-name", "string", "", "Suffix appended to the SRV service names, after a dash."],
];

const logging: readonly Row[] = [
  ["logger", "string", "zap", 'Logger type; only "zap" is supported.'],
  ["log-outputs", "strings", "default", "Comma-separated log destinations: default, stderr, stdout or file paths."],
  ["log-level", "string", "info", "Log level: debug, info, warn, error, panic or fatal."],
  ["log-format", "string", "json", "Log format: json or console."],
  ["enable-log-rotation", "bool", "false", "Rotate the log file when it reaches its maximum size."],
  [
    "log-rotation-config-json",
    "string",
    '{"maxsize": 100, "maxage": 0, "maxbackups": 0, "localtime": false, "compress": false}',
    "Log rotation settings: maximum size in MB, maximum age in days, number of old files to keep.",
  ],
];

const monitoring: readonly Row[] = [
  ["metrics", "string", "basic", 'Level of detail: "basic", or "extensive" to add histograms for each RPC.'],
  ["listen-metrics-urls", "urls", "", "Additional URLs on which to serve /metrics and /health."],
  ["enable-pprof", "bool", "false", "Serve /debug/pprof on the client URLs."],
  ["enable-grpc-gateway", "bool", "true", "Serve the gRPC gateway (the v3 API as JSON over HTTP)."],
  ["warning-apply-duration", "duration", "100ms", "Log a warning if applying a request takes longer than this."],
  ["warning-unary-request-duration", "duration", "300ms", "Log a warning if a unary request takes longer than this."],
  ["watch-progress-notify-interval", "duration", "0s", "Interval between watch progress notifications (0: 10m)."],
];

const tracing: readonly Row[] = [
  [
    "enable-distributed-tracing",
    "bool",
    "false",
    "Export a span for each sampled request to an OpenTelemetry collector.",
  ],
  ["distributed-tracing-address", "string", "localhost:4317", "Address of the collector (OTLP over gRPC)."],
  ["distributed-tracing-service-name", "string", "etcd", "Service name in traces; use the same name for all members."],
  ["distributed-tracing-instance-id", "string", "", "Instance ID of this member in traces."],
  [
    "distributed-tracing-sampling-rate",
    "int",
    "0",
    "Requests sampled per million, in addition to those that the caller already traces.",
  ],
];

const checking: readonly Row[] = [
  [
    "corrupt-check-time",
    "duration",
    "0s",
    "Interval between corruption checks, which compare the hashes of all members (0: disabled).",
  ],
  ["compact-hash-check-time", "duration", "1m0s", "Interval between comparisons of the members' compaction hashes."],
  ["compaction-batch-limit", "int", "0", "Maximum number of revisions deleted per compaction batch (0: 1000)."],
  ["compaction-sleep-interval", "duration", "0s", "Pause between compaction batches (0: 10ms)."],
  [
    "bootstrap-defrag-threshold-megabytes",
    "uint",
    "0",
    "Defragment at startup if that would free at least this many MB.",
  ],
  ["feature-gates", "gates", "", "Features to enable or disable, as comma-separated NAME=true or NAME=false pairs."],
  ["unsafe-no-fsync", "bool", "false", "Do not fsync the WAL: acknowledged writes can be lost in a crash."],
];

const general: readonly Row[] = [
  [
    "compatible-with",
    "minor",
    "",
    "etcd version to emulate: 3.7, or 3.6 to write data that etcd 3.6 can open. Upstream etcd has no such flag.",
  ],
  ["config-file", "string", "", "YAML configuration file; if set, other flags and environment variables are ignored."],
  ["version", "bool", "false", "Print the version and exit."],
];

const section = (title: string, rows: readonly Row[], extra: Partial<FlagSpec> = {}): FlagSpec[] =>
  rows.map(([name, kind, initial, help]) => ({ name, kind, initial, help, section: title, ...extra }));

/** Old flag names and their current ones. Setting both is an error. */
export const experimental: Readonly<Record<string, string>> = Object.fromEntries(
  [
    "compact-hash-check-time",
    "corrupt-check-time",
    "compaction-batch-limit",
    "compaction-sleep-interval",
    "watch-progress-notify-interval",
    "downgrade-check-time",
    "warning-apply-duration",
    "bootstrap-defrag-threshold-megabytes",
    "memory-mlock",
    "snapshot-catchup-entries",
    "peer-skip-client-san-verification",
    "enable-distributed-tracing",
    "distributed-tracing-address",
    "distributed-tracing-service-name",
    "distributed-tracing-instance-id",
    "distributed-tracing-sampling-rate",
    // from before 3.6
    "max-learners",
    "backend-bbolt-freelist-type",
  ].map((name) => [`experimental-${name}`, name]),
);

/** etcd's deprecation warning, whose wording varies by flag. */
function deprecation(name: string, means: string): string | undefined {
  // etcd prints no warning for these two
  if (name === "experimental-peer-skip-client-san-verification" || name === "experimental-backend-bbolt-freelist-type")
    return undefined;
  if (name === "experimental-compact-hash-check-time")
    return `--${name} is deprecated in 3.6 and will be decommissioned in 3.7. Use '--${means}' instead.`;
  if (name.includes("distributed-tracing"))
    return `--${name} is deprecated in 3.6 and will be decommissioned in 3.7. Use --${means} instead.`;
  const instead = name === "experimental-compaction-sleep-interval" ? means : `--${means}`;
  return `--${name} is deprecated in v3.6 and will be decommissioned in v3.7. Use '${instead}' instead.`;
}

/** Flags that became feature gates: flag -> gate. */
export const gateFlags: Readonly<Record<string, string>> = {
  "experimental-initial-corrupt-check": "InitialCorruptCheck",
  "experimental-compact-hash-check-enabled": "CompactHashCheck",
  "experimental-enable-lease-checkpoint": "LeaseCheckpoint",
  "experimental-enable-lease-checkpoint-persist": "LeaseCheckpointPersist",
  "experimental-stop-grpc-service-on-defrag": "StopGRPCServiceOnDefrag",
  "experimental-txn-mode-write-with-shared-buffer": "TxnModeWriteWithSharedBuffer",
  "experimental-set-member-localaddr": "SetMemberLocalAddr",
};

/** The two of these flags that etcd warns about. */
const gateDeprecations: Readonly<Record<string, string>> = {
  "experimental-compact-hash-check-enabled":
    "--experimental-compact-hash-check-enabled is deprecated in 3.6 and will be decommissioned in 3.7. Use '--feature-gates=CompactHashCheck=true' instead.",
  "experimental-txn-mode-write-with-shared-buffer":
    "--experimental-txn-mode-write-with-shared-buffer is deprecated in v3.6 and will be decommissioned in v3.7. Use '--feature-gates=TxnModeWriteWithSharedBuffer=true' instead.",
};

/** All gates with their defaults (server/features/etcd_features.go). */
export const featureGates: Readonly<Record<string, boolean>> = {
  StopGRPCServiceOnDefrag: false,
  InitialCorruptCheck: false,
  CompactHashCheck: false,
  LeaseCheckpoint: false,
  LeaseCheckpointPersist: false,
  SetMemberLocalAddr: false,
  TxnModeWriteWithSharedBuffer: true,
  // new in 3.7; as 3.6, both are off unless enabled
  FastLeaseKeepAlive: true,
  PriorityRequest: false,
};

/** Flags from before v3, which etcd accepts and ignores. */
const ignored = [
  "cluster-active-size",
  "cluster-remove-delay",
  "cluster-sync-interval",
  "config",
  "force",
  "max-result-buffer",
  "max-retry-attempts",
  "peer-heartbeat-interval",
  "peer-election-timeout",
  "retry-interval",
  "snapshot",
  "v",
  "vv",
  "test.coverprofile",
  "test.outputdir",
];

/** Unsupported flags, with the reason for rejecting them. */
const beyond: readonly (readonly [
  name: string,
  kind: FlagKind,
  initial: string,
  why: string,
  harmless?: readonly string[],
])[] = [
  ["memory-mlock", "bool", "false", "the database is not memory-mapped here, so its pages cannot be locked in memory"],
  ["proxy", "string", "off", "the v2 proxy is not part of this program", [""]],
  ["experimental-enable-v2v3", "string", "", "a custom prefix for v2 keys is not supported"],
  ["log-package-levels", "string", "", "per-package log levels are not supported"],
];

const NO_V2_PROXY = "the v2 proxy is not part of this program";

/** Accepted without an effect, with the reason. */
const ineffective: readonly Row[] = [
  ["backend-bbolt-freelist-type", "string", "map", "the database has only one type of freelist here"],
  ["discovery-proxy", "string", "", "v2 discovery is not part of this program"],
  ["proxy-failure-wait", "uint", "5000", NO_V2_PROXY],
  ["proxy-refresh-interval", "uint", "30000", NO_V2_PROXY],
  ["proxy-dial-timeout", "uint", "1000", NO_V2_PROXY],
  ["proxy-write-timeout", "uint", "5000", NO_V2_PROXY],
  ["proxy-read-timeout", "uint", "0", NO_V2_PROXY],
];

function flags(): FlagSpec[] {
  const table = [
    ...section("Member", member),
    ...section("Clustering", clustering),
    ...section("Security", security),
    ...section("Security", tls),
    ...section("Auth", auth),
    ...section("Discovery", discovery),
    ...section("Logging", logging),
    ...section("Monitoring", monitoring),
    ...section("Tracing", tracing),
    ...section("Checks and unsafe settings", checking),
    ...section("General", general),
  ];
  for (const [name, kind, initial, why, harmless = []] of beyond)
    table.push({ name, kind, initial, help: why, section: "", refused: why, harmless });
  table.push({
    name: "socket-reuse-port",
    kind: "bool",
    initial: "false",
    help: "Let other processes listen on the same ports (SO_REUSEPORT).",
    section: "Member",
  });
  for (const [name, kind, initial, why] of ineffective)
    table.push({ name, kind, initial, help: why, section: "", noEffect: why });
  const add = (name: string, kind: FlagKind, initial: string, help: string, deprecated?: string): void => {
    table.push({ name, kind, initial, help, section: "", ...(deprecated === undefined ? {} : { deprecated }) });
  };
  table.push({
    name: "max-snapshots",
    kind: "uint",
    initial: "5",
    help: "Number of snapshot files to keep (0: all).",
    section: "Member",
    deprecated: "--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.",
  });
  add("socket-reuse-address", "bool", "false", "SO_REUSEADDR. Node.js always sets it, as Go does.");
  add("enable-v2", "bool", "false", "Serve the keys of the v2 API as etcd 3.4 did, backed by the v3 store.");
  add("discovery", "string", "", "URL of a v2 discovery service. Only a member that already has data starts with it.");
  add(
    "v2-deprecation",
    "v2-stage",
    "write-only",
    "Deprecation stage of the v2 store.",
    "--v2-deprecation is deprecated and scheduled for removal in v3.8. The default value is enforced, ignoring user input.",
  );
  add("raft-read-timeout", "duration", "5s", "Timeout for reading from a peer connection.");
  add("raft-write-timeout", "duration", "5s", "Timeout for writing to a peer connection.");
  add(
    "debug",
    "bool",
    "false",
    "Set the log level to debug.",
    "'--debug' flag is set. Use '--log-level=debug' instead.",
  );
  add(
    "log-output",
    "strings",
    "default",
    "Old name of --log-outputs.",
    "'--log-output' is deprecated. Use '--log-outputs' instead.",
  );
  add(
    "experimental-warning-unary-request-duration",
    "duration",
    "0s",
    "Old name of --warning-unary-request-duration.",
    "--experimental-warning-unary-request-duration is deprecated, and will be decommissioned in v3.7. Use --warning-unary-request-duration instead.",
  );
  const byName = new Map(table.map((spec) => [spec.name, spec]));
  for (const [name, means] of Object.entries(experimental)) {
    const deprecated = deprecation(name, means);
    table.push({
      ...byName.get(means)!,
      name,
      means,
      help: `Old name of --${means}.`,
      section: "",
      ...(deprecated === undefined ? {} : { deprecated }),
    });
  }
  for (const [name, gate] of Object.entries(gateFlags)) {
    add(name, "bool", String(featureGates[gate]), `Old form of --feature-gates=${gate}=BOOL.`, gateDeprecations[name]);
  }
  for (const name of ignored)
    table.push({
      name,
      kind: "ignored",
      initial: "",
      help: "",
      section: "",
      noEffect: "it is obsolete, and etcd ignores it too",
    });
  return table;
}

/** In the order of their names, as Go's flag package visits them. */
export const flagTable: ReadonlyMap<string, FlagSpec> = new Map(
  flags()
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((spec) => [spec.name, spec]),
);
