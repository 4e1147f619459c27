/**
 * An in-memory member for tests of the RPC layer: the real MVCC store with a minimal single-member server around it.
 * There is no Raft and no disk; every write is applied immediately.
 */
import type { Store, WatchStream, WriteTransaction } from "../../mvcc/api.ts";
import { openStore } from "../../mvcc/store.ts";
import { MemoryBackend } from "../../mvcc/testing/memory-backend.ts";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { EtcdError } from "../../../base/proto/errors.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import type { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import type {
  ClusterCalls,
  DatabaseStream,
  EtcdServer,
  GateCalls,
  KvCalls,
  LeaseCalls,
  MaintenanceCalls,
  MetricSample,
  RequestContext,
} from "../../server/api.ts";
import { applyTxn, pick } from "./memory-apply.ts";
import { MemoryAuth } from "./memory-auth.ts";
import { MemoryLeases } from "./memory-leases.ts";

const DATABASE_BYTES = 80_000;

export class MemoryServer implements EtcdServer, KvCalls, MaintenanceCalls, GateCalls {
  readonly memberId = 0x8e9e05c52164694dn;
  readonly clusterId = 0xcdf818194e3a8c32n;
  readonly name = "m1";
  readonly serverVersion = "3.6.14";
  readonly kv = this;
  readonly maintenance = this;
  readonly gate = this;
  readonly auth = new MemoryAuth(() => this.header());
  /** tests may change these */
  leaderId = this.memberId;
  learner = false;
  alarmList: pb.AlarmMember[] = [];
  members: pb.Member[] = [
    pb.Member.create({
      ID: this.memberId,
      name: "m1",
      peerURLs: ["http://127.0.0.1:2380"],
      clientURLs: ["http://127.0.0.1:2379"],
    }),
  ];
  private readonly stop = new AbortController();
  readonly stopping = this.stop.signal;
  private applied = 8;

  private constructor(
    readonly store: Store,
    readonly held: MemoryLeases,
  ) {}

  static async open(): Promise<MemoryServer> {
    const leases = new MemoryLeases();
    return new MemoryServer(await openStore({ backend: new MemoryBackend(), clock: nodeClock, leases }), leases);
  }

  close(): void {
    this.stop.abort();
    this.store.close();
  }

  clusterVersion = (): string | undefined => "3.6.0";
  storageVersion = (): string => "3.6.0";
  leader = (): bigint => this.leaderId;
  term = (): number => 2;
  committedIndex = (): number => this.applied;
  appliedIndex = (): number => this.applied;
  isLearner = (): boolean => this.learner;
  alarms = (): readonly pb.AlarmMember[] => this.alarmList;
  revision = (): number => this.store.revision();

  header(): pb.ResponseHeader {
    return { clusterId: this.clusterId, memberId: this.memberId, revision: this.revision(), raftTerm: 2 };
  }

  get enabled(): boolean {
    return this.auth.store.enabled;
  }
  async requireUser(context: RequestContext): Promise<void> {
    if (this.auth.identify(context) === undefined && this.enabled) throw new EtcdError("UserEmpty");
  }
  async requireAdmin(context: RequestContext): Promise<void> {
    this.auth.store.checkAdmin(this.auth.identify(context));
  }
  async checkWatch(key: Buffer, rangeEnd: Buffer, context: RequestContext): Promise<void> {
    this.auth.store.checkRange(this.auth.identify(context), key, rangeEnd);
  }

  async range(request: pb.RangeRequest): Promise<pb.RangeResponse> {
    if (this.leaderId === 0n && !request.serializable) throw new EtcdError("Timeout");
    const found = pick(this.store, request);
    found.header = this.header();
    return found;
  }

  async put(request: pb.PutRequest): Promise<pb.PutResponse> {
    const { response, header } = this.write((write) =>
      applyTxn(write, pb.TxnRequest.create({ success: [pb.RequestOp.create({ requestPut: request })] }), this.held),
    );
    return pb.PutResponse.create({ ...response.responses[0]?.responsePut, header });
  }

  async deleteRange(request: pb.DeleteRangeRequest): Promise<pb.DeleteRangeResponse> {
    const operation = pb.RequestOp.create({ requestDeleteRange: request });
    const { response, header } = this.write((write) =>
      applyTxn(write, pb.TxnRequest.create({ success: [operation] }), this.held),
    );
    return pb.DeleteRangeResponse.create({ ...response.responses[0]?.responseDeleteRange, header });
  }

  async txn(request: pb.TxnRequest): Promise<pb.TxnResponse> {
    const { response, header } = this.write((write) => applyTxn(write, request, this.held));
    return { ...response, header };
  }

  async compact(request: pb.CompactionRequest): Promise<pb.CompactionResponse> {
    const done = this.store.compact(request.revision);
    if (request.physical) await done;
    else done.catch(() => this.close());
    return { header: this.header() };
  }

  watchStream(): WatchStream {
    return this.store.watchStream();
  }

  keyAt(key: Buffer, revision: number): KeyValue | undefined {
    try {
      return this.store.range(key, Buffer.alloc(0), { limit: 1, revision, countOnly: false }).kvs[0];
    } catch (error) {
      if (error instanceof EtcdError && error.reason === "Compacted") return undefined;
      throw error;
    }
  }

  readonly leases: LeaseCalls = {
    grant: async (request: pb.LeaseGrantRequest): Promise<pb.LeaseGrantResponse> => {
      const lease = this.held.grant(request.ID, request.TTL);
      return { header: this.header(), ID: lease.id, TTL: lease.grantedTtl, error: "" };
    },
    revoke: async (request: pb.LeaseRevokeRequest): Promise<pb.LeaseRevokeResponse> => {
      const lease = this.held.get(request.ID);
      this.write((write) => {
        for (const key of [...lease.keys].sort()) write.deleteRange(Buffer.from(key, "latin1"), Buffer.alloc(0));
      });
      this.held.leases.delete(request.ID);
      return { header: this.header() };
    },
    renew: async (id: bigint): Promise<number> => {
      const lease = this.held.get(id);
      lease.ttl = lease.grantedTtl;
      return lease.ttl;
    },
    timeToLive: async (request: pb.LeaseTimeToLiveRequest): Promise<pb.LeaseTimeToLiveResponse> => {
      const lease = this.held.get(request.ID);
      const keys = request.keys ? [...lease.keys].sort().map((key) => Buffer.from(key, "latin1")) : [];
      return { header: this.header(), ID: lease.id, TTL: lease.ttl, grantedTTL: lease.grantedTtl, keys };
    },
    list: async (): Promise<pb.LeaseLeasesResponse> => {
      return { header: this.header(), leases: [...this.held.leases.keys()].map((ID) => ({ ID })) };
    },
  };

  readonly cluster: ClusterCalls = {
    add: async (request: pb.MemberAddRequest): Promise<pb.MemberAddResponse> => {
      const member = pb.Member.create({
        ID: 0x1122334455667788n,
        peerURLs: request.peerURLs,
        isLearner: request.isLearner,
      });
      this.members.push(member);
      return { header: undefined, member, members: this.members };
    },
    remove: async (request: pb.MemberRemoveRequest): Promise<pb.MemberRemoveResponse> => {
      this.known(request.ID);
      this.members = this.members.filter((member) => member.ID !== request.ID);
      return { header: undefined, members: this.members };
    },
    update: async (request: pb.MemberUpdateRequest): Promise<pb.MemberUpdateResponse> => {
      this.known(request.ID).peerURLs = request.peerURLs;
      return { header: undefined, members: this.members };
    },
    promote: async (request: pb.MemberPromoteRequest): Promise<pb.MemberPromoteResponse> => {
      const member = this.known(request.ID);
      if (!member.isLearner) throw new EtcdError("MemberNotLearner");
      member.isLearner = false;
      return { header: undefined, members: this.members };
    },
    list: async (): Promise<pb.MemberListResponse> => {
      return { header: undefined, members: this.members };
    },
  };

  async alarm(request: pb.AlarmRequest): Promise<pb.AlarmResponse> {
    if (request.action === pb.AlarmRequest_AlarmAction.ACTIVATE)
      this.alarmList.push({ memberID: request.memberID, alarm: request.alarm });
    else if (request.action === pb.AlarmRequest_AlarmAction.DEACTIVATE) this.alarmList = [];
    return { header: this.header(), alarms: [...this.alarmList] };
  }

  status(): pb.StatusResponse {
    return pb.StatusResponse.create({
      header: this.header(),
      version: this.serverVersion,
      leader: this.leaderId,
      raftTerm: 2,
      raftIndex: this.applied,
    });
  }

  async defragment(): Promise<pb.DefragmentResponse> {
    return { header: undefined };
  }

  async hash(): Promise<pb.HashResponse> {
    return { header: this.header(), hash: 1 };
  }

  async hashKv(request: pb.HashKVRequest): Promise<pb.HashKVResponse> {
    const hashed = await this.store.hashKv(request.revision);
    return {
      header: this.header(),
      hash: hashed.hash,
      compactRevision: hashed.compactRevision,
      hashRevision: hashed.revision,
    };
  }

  /** Each 4 bytes hold their own offset. The odd chunk size aligns with no buffer boundary. */
  async snapshot(): Promise<DatabaseStream> {
    const database = Buffer.alloc(DATABASE_BYTES);
    for (let offset = 0; offset + 4 <= database.length; offset += 4) database.writeUInt32BE(offset, offset);
    return {
      size: database.length,
      async *read() {
        for (let offset = 0; offset < database.length; offset += 7001) yield database.subarray(offset, offset + 7001);
      },
      release: () => undefined,
    };
  }

  async moveLeader(request: pb.MoveLeaderRequest): Promise<pb.MoveLeaderResponse> {
    if (!this.members.some((member) => member.ID === request.targetID)) throw new EtcdError("BadLeaderTransferee");
    this.leaderId = request.targetID;
    return { header: undefined };
  }

  async downgrade(): Promise<pb.DowngradeResponse> {
    throw new EtcdError("NoInflightDowngrade");
  }

  async linearizable(): Promise<void> {
    if (this.leaderId === 0n) throw new EtcdError("Timeout");
  }

  raftStatus(): Readonly<Record<string, unknown>> {
    return {
      id: idHex(this.memberId),
      term: 2,
      commit: this.applied,
      lead: idHex(this.leaderId),
      applied: this.applied,
    };
  }

  metrics(): Iterable<MetricSample> {
    return [{ name: "etcd_server_has_leader", labels: {}, value: 1 }];
  }

  private known(id: bigint): pb.Member {
    const member = this.members.find((candidate) => candidate.ID === id);
    if (member === undefined) throw new EtcdError("MemberNotFound");
    return member;
  }

  /** Creates the header in the same turn; a turn later it could report the revision of another client's write. */
  private write<T>(change: (write: WriteTransaction) => T): {
    readonly response: T;
    readonly header: pb.ResponseHeader;
  } {
    const write = this.store.write();
    let response: T;
    try {
      this.applied++;
      response = change(write);
    } finally {
      write.end();
    }
    return { response, header: this.header() };
  }
}
