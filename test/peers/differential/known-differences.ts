/**
 * Known differences between our member's responses and real etcd's. Running as 3.6, it differs from 3.4 where 3.6
 * changed, and from 3.6 only in the version. Running as 3.7, it differs from 3.7 in a few details. Each entry cites the
 * etcd source.
 */
import type { Comparable } from "./comparable.ts";
import type { Step, Target } from "./step.ts";
import { show, type Value, type Values } from "./values.ts";

export interface KnownDifference {
  readonly what: string;
  /** a location in the source of the later version */
  readonly source: string;
  /**
   * Converts the real member's response to the one expected of ours; returns it unchanged if this difference does not
   * apply.
   */
  settle(step: Step, real: Comparable, ours: Comparable): Comparable;
}

const withoutIn36 = (names: readonly string[], from: Comparable, to: Comparable): Comparable => ({
  ...from,
  bodies: from.bodies.map((body, index) => ({
    ...body,
    ...Object.fromEntries(
      names.map((name): [string, Value | undefined] => [name, (to.bodies[index] as Values | undefined)?.[name]]),
    ),
  })),
});

const SINCE_34: readonly KnownDifference[] = [
  {
    what: "Status also reports the storage version, the quota and the downgrade state; the version and the Raft indexes differ",
    source: "server/etcdserver/api/v3rpc/maintenance.go, Status",
    settle: (step, real, ours) =>
      step.kind === "call" && step.method.name === "Status"
        ? withoutIn36(
            ["version", "storageVersion", "dbSizeQuota", "downgradeInfo", "raftIndex", "raftAppliedIndex"],
            real,
            ours,
          )
        : real,
  },
  {
    what: "HashKV also reports the revision that it hashed",
    source: "server/etcdserver/api/v3rpc/maintenance.go, HashKV",
    settle: (step, real, ours) =>
      step.kind === "call" && step.method.name === "HashKV" ? withoutIn36(["hash_revision"], real, ours) : real,
  },
  {
    what: "Snapshot responses include the storage version",
    source: "server/etcdserver/api/v3rpc/maintenance.go, Snapshot",
    settle: (step, real, ours) =>
      step.kind === "call" && step.method.name === "Snapshot" ? withoutIn36(["version"], real, ours) : real,
  },
  {
    what: "3.4 has no Downgrade or AuthStatus RPC",
    source: "api/etcdserverpb/rpc.proto",
    settle: (step, real, ours) =>
      step.kind === "call" && ["Downgrade", "AuthStatus"].includes(step.method.name) && real.status === "12"
        ? ours
        : real,
  },
  {
    what: "Alarm responses have a header",
    source: "server/etcdserver/apply/apply.go, Alarm, and v3rpc/maintenance.go",
    settle: (step, real, ours) =>
      step.kind === "call" && step.method.name === "Alarm" ? withoutIn36(["header"], real, ours) : real,
  },
  {
    what: "Tokens are ignored while authentication is disabled",
    source: "server/auth/store.go, AuthInfoFromCtx",
    settle: (step, real, ours) =>
      real.status === "16" && ours.status === "0" && step.kind === "raw" && step.title === "metadata" ? ours : real,
  },
  {
    what: "The MemberList request has a field, so it can be malformed",
    source: "api/etcdserverpb/rpc.proto, MemberListRequest",
    settle: (step, real, ours) =>
      step.kind === "raw" && step.path === "/etcdserverpb.Cluster/MemberList" ? ours : real,
  },
  {
    what: "The operations of a transaction are validated in order; 3.4 validates all puts before all ranges",
    source: "server/etcdserver/txn/txn.go, checkTxn",
    settle: (step, real, ours) =>
      step.kind === "call" && step.method.name === "Txn" && isCheck(real) && isCheck(ours) ? ours : real,
  },
  {
    what: "Malformed gRPC requests are rejected with the HTTP and gRPC statuses of grpc-go 1.82; 3.4 resets the stream or returns a different code",
    source: "google.golang.org/grpc, internal/transport/http2_server.go and server.go",
    settle: (step, real, ours) =>
      step.kind === "raw" && BELOW_THE_API.has(step.title) && real.status !== "0" && ours.status !== "0" ? ours : real,
  },
  {
    what: "A negative timeout is rejected; 3.4 treats it as expired, and may notice that only after it has responded",
    source: "google.golang.org/grpc, internal/transport/http_util.go, decodeTimeout",
    settle: (step, real, ours) =>
      step.kind === "raw" && step.headers["grpc-timeout"]?.startsWith("-") === true && ours.status === "13"
        ? ours
        : real,
  },
  {
    what: "With authentication enabled, unauthenticated requests are rejected",
    source: "server/etcdserver/v3_server.go and v3rpc/maintenance.go, the calls of AuthInfoFromCtx",
    settle: (step, real, ours) => (real.status !== "0" && notSaid(step, ours) ? ours : real),
  },
  {
    what: "RoleGet reports that the root role has all permissions",
    source: "server/auth/store.go, RoleGet",
    settle: (step, real, ours) =>
      step.kind === "call" && step.method.name === "RoleGet" && step.requests[0]!.role === "root"
        ? withoutIn36(["perm"], real, ours)
        : real,
  },
  {
    what: "HashKV at the compacted revision returns the hash that was computed during compaction",
    source: "server/storage/mvcc/hash.go, HashByRev",
    settle: (step, real, ours) =>
      step.kind === "call" &&
      step.method.name === "HashKV" &&
      real.message.endsWith("has been compacted") &&
      ours.status === "0"
        ? ours
        : real,
  },
  {
    what: "3.6 accepts gzip-compressed requests",
    source: "server/etcdserver/api/v3rpc/grpc.go, the import of encoding/gzip",
    settle: (step, real, ours) =>
      step.kind === "raw" &&
      step.title === "gzip that is none" &&
      real.message.includes("Decompressor is not installed")
        ? ours
        : real,
  },
];

const OWN_VERSION: KnownDifference = {
  what: "Status reports the member's own version",
  source: "api/version/version.go",
  settle: (step, real, ours) =>
    step.kind === "call" && step.method.name === "Status" ? withoutIn36(["version"], real, ours) : real,
};

const FROM_37: readonly KnownDifference[] = [
  OWN_VERSION,
  {
    what: "3.7 decodes requests with Google's protobuf library, which has one error message for all malformed input and skips a field with the wrong wire type, so such a request can reach the Raft log",
    source: "google.golang.org/protobuf, proto/decode.go",
    settle: (step, real, ours) => {
      if (step.kind === "raw" && ours.message.startsWith("grpc: error unmarshalling request")) return ours;
      return step.kind === "call" && step.method.name === "Status"
        ? withoutIn36(["raftIndex", "raftAppliedIndex"], real, ours)
        : real;
    },
  },
  {
    what: "3.7 formats alarms in Status with the same library, whose whitespace is not stable",
    source: "google.golang.org/protobuf, internal/encoding/text/encode.go",
    settle: (step, real, ours) => {
      const reported = ({ bodies }: Comparable): string => show(bodies[0]?.errors).replaceAll(" ", "");
      const alarmed = step.kind === "call" && step.method.name === "Status" && real.bodies[0]?.errors !== undefined;
      return alarmed && reported(real) === reported(ours) ? withoutIn36(["errors"], real, ours) : real;
    },
  },
  {
    what: "3.7 serves keys-only ranges from the index and omits the lease IDs; Quorum Lab includes them",
    source: "server/storage/mvcc/kvstore_txn.go, FastKeysOnly",
    settle: (step, real, ours) =>
      step.kind === "call" && show(step.requests[0]!).includes("keys_only:true")
        ? { ...real, bodies: withLeases(real.bodies, ours.bodies) as readonly Values[] }
        : real,
  },
];

export const KNOWN_DIFFERENCES: Readonly<Record<Target, readonly KnownDifference[]>> = {
  "3.4": SINCE_34,
  "3.6": [OWN_VERSION],
  "3.7": FROM_37,
};

/** Copies the lease that our member reports to each key that has neither a value nor a lease in the real response. */
function withLeases(real: Value, ours: Value | undefined): Value {
  if (Array.isArray(real))
    return (real as readonly Value[]).map((one, index) =>
      withLeases(one, (ours as readonly Value[] | undefined)?.[index]),
    );
  if (typeof real !== "object" || Buffer.isBuffer(real) || typeof ours !== "object") return real;
  const [theirs, mine] = [real as Values, ours as Values];
  const whole = Object.fromEntries(
    Object.entries(theirs).map(([name, one]) => [name, one === undefined ? undefined : withLeases(one, mine[name])]),
  );
  return theirs.mod_revision !== undefined &&
    theirs.value === undefined &&
    theirs.lease === undefined &&
    mine.lease !== undefined
    ? { ...whole, lease: mine.lease }
    : whole;
}

/** Whether our member rejected the request as unauthenticated or unauthorized. */
function notSaid(step: Step, ours: Comparable): boolean {
  return step.kind === "call" && step.token !== undefined
    ? ours.status === "7"
    : ours.message.endsWith("user name is empty");
}

const BELOW_THE_API = new Set([
  "a malformed timeout",
  "another content type",
  "an unknown method",
  "a cut message",
  "no message",
]);

/** Whether the error comes from the validation that precedes a transaction. */
function isCheck({ message }: Comparable): boolean {
  return /key not found|requested lease not found|required revision (?:has been compacted|is a future revision)/.test(
    message,
  );
}

/** Applies to watch streams, whose responses are not compared one by one. */
export const PROGRESS_ALWAYS_ANSWERED = {
  what: "3.4 answers every progress request; 3.6 answers only when all watchers on the stream are synced",
  source: "server/storage/mvcc/watcher.go, RequestProgressAll",
  concerns: (response: Values): boolean => response.watch_id === -1n && response.created !== true,
};
