/** Implements `EtcdServer` for `core/etcd/rpc`: holds the request handlers and reports the member's status. */
import type { WatchClient, WatchStream } from "../../mvcc/api.ts";
import { executeRange } from "../../apply/execute-range.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import type { EtcdServer, GateCalls, MetricSample } from "../api.ts";
import { AuthRequests } from "./auth-requests.ts";
import { ClusterRequests } from "./cluster-requests.ts";
import { KvRequests } from "./kv-requests.ts";
import { LeaseRequests } from "./lease-requests.ts";
import { MaintenanceRequests } from "./maintenance-requests.ts";
import type { MemberParts } from "../member-parts.ts";
import { memberMetrics } from "../instrumentation/metrics.ts";

export class MemberServer implements EtcdServer {
  readonly serverVersion: string;
  readonly kv: KvRequests;
  readonly leases: LeaseRequests;
  readonly cluster: ClusterRequests;
  readonly maintenance: MaintenanceRequests;
  readonly auth: AuthRequests;

  readonly gate: GateCalls;

  constructor(private readonly parts: MemberParts) {
    this.serverVersion = parts.options.version;
    this.auth = new AuthRequests(parts);
    this.kv = new KvRequests(parts);
    this.leases = new LeaseRequests(parts);
    this.cluster = new ClusterRequests(parts);
    this.maintenance = new MaintenanceRequests(parts);
    this.gate = parts.gate;
  }

  get memberId(): bigint {
    return this.parts.memberId;
  }
  get clusterId(): bigint {
    return this.parts.clusterId;
  }
  get name(): string {
    return this.parts.options.name;
  }
  get stopping(): AbortSignal {
    return this.parts.status.stopping;
  }
  clusterVersion(): string | undefined {
    return this.parts.state.cluster.version();
  }
  storageVersion(): string {
    return this.maintenance.storageVersion() ?? "";
  }
  leader(): bigint {
    return this.parts.status.lead;
  }
  term(): number {
    return this.parts.status.term;
  }
  committedIndex(): number {
    return this.parts.status.committed;
  }
  appliedIndex(): number {
    return this.parts.applying.index;
  }
  isLearner(): boolean {
    return this.parts.state.cluster.isLocalLearner();
  }
  alarms(): readonly pb.AlarmMember[] {
    return this.parts.state.alarms.list(pb.AlarmType.NONE);
  }
  header(): pb.ResponseHeader {
    return {
      clusterId: this.clusterId,
      memberId: this.memberId,
      revision: this.revision(),
      raftTerm: this.parts.status.term,
    };
  }

  watchStream(client?: WatchClient): WatchStream {
    return this.parts.state.store.watchStream(client);
  }
  keyAt(key: Buffer, revision: number): pb.RangeResponse["kvs"][number] | undefined {
    const { store } = this.parts.state;
    if (revision <= 0 || revision < store.compactRevision()) return undefined;
    return executeRange(store, pb.RangeRequest.create({ key, revision })).kvs[0];
  }
  revision(): number {
    return this.parts.state.store.revision();
  }

  linearizable(): Promise<void> {
    return this.parts.reads.wait();
  }
  raftStatus(): Readonly<Record<string, unknown>> {
    const { id, hardState, softState, applied, transferee, progress } = this.parts.loop.status();
    return {
      id: idHex(id),
      term: hardState.term,
      vote: idHex(hardState.vote),
      commit: hardState.commit,
      lead: idHex(softState.lead),
      raftState: softState.role,
      applied,
      progress: Object.fromEntries(
        progress.map((one) => [idHex(one.id), { match: one.match, next: one.next, state: one.state }]),
      ),
      leadtransferee: idHex(transferee),
    };
  }
  metrics(): Iterable<MetricSample> {
    return memberMetrics(this.parts);
  }
}
