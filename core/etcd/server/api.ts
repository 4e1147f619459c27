/**
 * The interface through which `core/etcd/rpc` calls a member. Each method implements one call of the gRPC API (etcd
 * server/etcdserver/v3_server.go): it proposes and waits for the apply, or it reads. The caller has already decoded the
 * request and validated its form (`core/etcd/rpc/checks`); all semantic checks happen here. Methods throw EtcdError
 * with etcd's text.
 */
import { CHUNK_BYTES } from "../backend/hot-copy.ts";
import type { WatchClient, WatchStream } from "../mvcc/api.ts";
import type { Histogram } from "../../base/platform/histogram.ts";
import type * as pb from "../../base/proto/gen/etcdserverpb.ts";

/** The caller's identity and cancellation signal. */
export interface RequestContext {
  readonly signal: AbortSignal;
  /** auth token that the request carries */
  readonly token: string | undefined;
  /** common name of the client certificate, if one is required and was presented; "" if the certificate has none */
  readonly commonName?: string | undefined;
  /** the calling client; absent for the member's internal requests */
  readonly client?: WatchClient;
  /** an internal request of the member, which has all permissions */
  readonly root?: true;
}

export interface MemberFacts {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  readonly name: string;
  /** "3.6.0"-like server version */
  readonly serverVersion: string;
  /** undefined until decided */
  clusterVersion(): string | undefined;
  /** "" if the schema is older than 3.6 */
  storageVersion(): string;
  leader(): bigint;
  term(): number;
  committedIndex(): number;
  appliedIndex(): number;
  isLearner(): boolean;
  alarms(): readonly pb.AlarmMember[];
  /** aborts when the member stops */
  readonly stopping: AbortSignal;
}

/** Largest chunk of a `DatabaseStream`. */
export const DATABASE_CHUNK_BYTES = CHUNK_BYTES;

/** A stream of the database for Maintenance.Snapshot: raw bytes without the trailer. */
export interface DatabaseStream {
  readonly size: number;
  /**
   * @param scratch buffers of `DATABASE_CHUNK_BYTES` that are reused in rotation; absent: each chunk gets a new buffer
   */
  read(scratch?: readonly Buffer[]): AsyncIterable<Buffer>;
  release(): void;
}

/** Keys and values. */
export interface KvCalls {
  range(request: pb.RangeRequest, context: RequestContext): Promise<pb.RangeResponse>;
  put(request: pb.PutRequest, context: RequestContext): Promise<pb.PutResponse>;
  deleteRange(request: pb.DeleteRangeRequest, context: RequestContext): Promise<pb.DeleteRangeResponse>;
  txn(request: pb.TxnRequest, context: RequestContext): Promise<pb.TxnResponse>;
  compact(request: pb.CompactionRequest, context: RequestContext): Promise<pb.CompactionResponse>;
}

export interface LeaseCalls {
  grant(request: pb.LeaseGrantRequest, context: RequestContext): Promise<pb.LeaseGrantResponse>;
  revoke(request: pb.LeaseRevokeRequest, context: RequestContext): Promise<pb.LeaseRevokeResponse>;
  /** @returns the TTL after renewal; 0 if the lease no longer exists */
  renew(id: bigint, context: RequestContext): Promise<number>;
  timeToLive(request: pb.LeaseTimeToLiveRequest, context: RequestContext): Promise<pb.LeaseTimeToLiveResponse>;
  list(context: RequestContext): Promise<pb.LeaseLeasesResponse>;
}

/** Members of the cluster. */
export interface ClusterCalls {
  add(request: pb.MemberAddRequest, context: RequestContext): Promise<pb.MemberAddResponse>;
  remove(request: pb.MemberRemoveRequest, context: RequestContext): Promise<pb.MemberRemoveResponse>;
  update(request: pb.MemberUpdateRequest, context: RequestContext): Promise<pb.MemberUpdateResponse>;
  promote(request: pb.MemberPromoteRequest, context: RequestContext): Promise<pb.MemberPromoteResponse>;
  list(request: pb.MemberListRequest, context: RequestContext): Promise<pb.MemberListResponse>;
}

export interface MaintenanceCalls {
  alarm(request: pb.AlarmRequest, context: RequestContext): Promise<pb.AlarmResponse>;
  status(): pb.StatusResponse;
  defragment(): Promise<pb.DefragmentResponse>;
  hash(): Promise<pb.HashResponse>;
  hashKv(request: pb.HashKVRequest): Promise<pb.HashKVResponse>;
  snapshot(): Promise<DatabaseStream>;
  moveLeader(request: pb.MoveLeaderRequest, context: RequestContext): Promise<pb.MoveLeaderResponse>;
  downgrade(request: pb.DowngradeRequest): Promise<pb.DowngradeResponse>;
}

/** Permission checks. They all pass while auth is disabled. */
export interface GateCalls {
  readonly enabled: boolean;
  /** @throws EtcdError InvalidAuthToken | UserEmpty */
  requireUser(context: RequestContext): Promise<void>;
  /** @throws EtcdError InvalidAuthToken | UserEmpty | UserNotFound | PermissionDenied */
  requireAdmin(context: RequestContext): Promise<void>;
  /**
   * Whether these keys may be watched. @throws EtcdError InvalidAuthToken | UserEmpty | AuthOldRevision |
   * PermissionDenied
   */
  checkWatch(key: Buffer, rangeEnd: Buffer, context: RequestContext): Promise<void>;
}

/** Users, roles, and enabling or disabling auth. */
export interface AuthCalls {
  enable(request: pb.AuthEnableRequest, context: RequestContext): Promise<pb.AuthEnableResponse>;
  disable(request: pb.AuthDisableRequest, context: RequestContext): Promise<pb.AuthDisableResponse>;
  status(request: pb.AuthStatusRequest, context: RequestContext): Promise<pb.AuthStatusResponse>;
  authenticate(request: pb.AuthenticateRequest, context: RequestContext): Promise<pb.AuthenticateResponse>;
  userAdd(request: pb.AuthUserAddRequest, context: RequestContext): Promise<pb.AuthUserAddResponse>;
  userGet(request: pb.AuthUserGetRequest, context: RequestContext): Promise<pb.AuthUserGetResponse>;
  userList(request: pb.AuthUserListRequest, context: RequestContext): Promise<pb.AuthUserListResponse>;
  userDelete(request: pb.AuthUserDeleteRequest, context: RequestContext): Promise<pb.AuthUserDeleteResponse>;
  userChangePassword(
    request: pb.AuthUserChangePasswordRequest,
    context: RequestContext,
  ): Promise<pb.AuthUserChangePasswordResponse>;
  userGrantRole(request: pb.AuthUserGrantRoleRequest, context: RequestContext): Promise<pb.AuthUserGrantRoleResponse>;
  userRevokeRole(
    request: pb.AuthUserRevokeRoleRequest,
    context: RequestContext,
  ): Promise<pb.AuthUserRevokeRoleResponse>;
  roleAdd(request: pb.AuthRoleAddRequest, context: RequestContext): Promise<pb.AuthRoleAddResponse>;
  roleGet(request: pb.AuthRoleGetRequest, context: RequestContext): Promise<pb.AuthRoleGetResponse>;
  roleList(request: pb.AuthRoleListRequest, context: RequestContext): Promise<pb.AuthRoleListResponse>;
  roleDelete(request: pb.AuthRoleDeleteRequest, context: RequestContext): Promise<pb.AuthRoleDeleteResponse>;
  roleGrantPermission(
    request: pb.AuthRoleGrantPermissionRequest,
    context: RequestContext,
  ): Promise<pb.AuthRoleGrantPermissionResponse>;
  roleRevokePermission(
    request: pb.AuthRoleRevokePermissionRequest,
    context: RequestContext,
  ): Promise<pb.AuthRoleRevokePermissionResponse>;
}

export interface EtcdServer extends MemberFacts {
  readonly kv: KvCalls;
  readonly leases: LeaseCalls;
  readonly cluster: ClusterCalls;
  readonly maintenance: MaintenanceCalls;
  readonly auth: AuthCalls;
  readonly gate: GateCalls;

  header(): pb.ResponseHeader;

  /** @param client the client that opened the stream, for display in the UI */
  watchStream(client?: WatchClient): WatchStream;
  /** previous value for prev_kv: the key at one revision; undefined if it is absent or compacted */
  keyAt(key: Buffer, revision: number): pb.RangeResponse["kvs"][number] | undefined;
  revision(): number;

  /** Waits until a read that starts now would see every write acknowledged before (ReadIndex). */
  linearizable(context: RequestContext): Promise<void>;
  /** The Raft node's status as etcd shows it in /debug/vars, with IDs in hex. */
  raftStatus(): Readonly<Record<string, unknown>>;
  /** The values for /metrics and /debug/vars that only the server has, under etcd's names. */
  metrics(): Iterable<MetricSample>;
}

/** One time series. The metrics catalog supplies the type and help text for its name. */
export interface MetricSample {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  /** counter and gauge */
  readonly value?: number;
  readonly histogram?: Histogram;
  readonly summary?: {
    readonly quantiles: readonly (readonly [number, number])[];
    readonly sum: number;
    readonly count: number;
  };
}
