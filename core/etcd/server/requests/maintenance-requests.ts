/** Handlers of the Maintenance API (server/etcdserver/api/v3rpc/maintenance.go, server/etcdserver/v3_server.go). */
import { Code, EtcdError, StatusError } from "../../../base/proto/errors.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { DowngradeInfoSetRequest } from "../../../base/proto/gen/membershippb.ts";
import { NONE } from "../../raft/index.ts";
import type { DatabaseStream, RequestContext } from "../api.ts";
import { proposeAndWait } from "./kv-requests.ts";
import type { MemberParts } from "../member-parts.ts";
import { detectSchema } from "../storage/schema-version.ts";
import { clusterVersionOf, compareVersions, downgradeTargetOf, parseVersion, printVersion } from "../peers/semver.ts";
import { isMemberLocalKey } from "../storage/meta-bucket.ts";
import { isSince37, minorOf } from "../../../base/platform/etcd-versions.ts";
import { idHex } from "../../../base/proto/id-hex.ts";

/** Upper limit for calls without an earlier deadline; etcd waits for as long as the call is open. */
const MOVE_LEADER_MAX_MS = 60_000;

export class MaintenanceRequests {
  constructor(private readonly parts: MemberParts) {}

  alarm(request: pb.AlarmRequest, context: RequestContext): Promise<pb.AlarmResponse> {
    const { telemetry } = this.parts;
    if (request.action === pb.AlarmRequest_AlarmAction.DEACTIVATE)
      telemetry.timelineEvent(
        "alarm-disarmed",
        this.parts.status.term,
        request.memberID === 0n
          ? "is disarming an alarm that has no member ID"
          : `is disarming the alarm of ${idHex(request.memberID)}`,
      );
    return proposeAndWait(this.parts, { alarm: request }, context);
  }

  status(): pb.StatusResponse {
    const { state, applying, status, options } = this.parts;
    const downgrade = state.cluster.downgradeInfo();
    const errors: string[] = [];
    if (status.lead === NONE) errors.push(new EtcdError("NoLeader").message);
    // the protobuf library used before 3.7 prints a trailing space
    const end = isSince37(options.version) ? "" : " ";
    for (const alarm of state.alarms.list(pb.AlarmType.NONE))
      errors.push(`${alarm.memberID === 0n ? "" : `memberID:${alarm.memberID} `}alarm:${alarmName(alarm.alarm)}${end}`);
    return pb.StatusResponse.create({
      version: options.version,
      dbSize: state.backend.size(),
      dbSizeInUse: state.backend.sizeInUse(),
      dbSizeQuota: state.quota.bytes,
      leader: status.lead,
      raftIndex: status.committed,
      raftTerm: status.term,
      raftAppliedIndex: applying.index,
      errors,
      isLearner: state.cluster.isLocalLearner(),
      storageVersion: this.storageVersion() ?? "",
      downgradeInfo: pb.DowngradeInfo.create({ enabled: downgrade.enabled, targetVersion: downgrade.targetVersion }),
    });
  }

  /** For example "3.7.0"; "3.5.0" if the schema has a term but no version; undefined for older schemas. */
  storageVersion(): string | undefined {
    const { backend } = this.parts.state;
    return detectSchema(backend);
  }

  async defragment(): Promise<pb.DefragmentResponse> {
    const { state, log, telemetry, clock } = this.parts;
    const before = state.backend.size();
    const begun = clock.monotonic();
    log.info("starting defragment");
    await state.withDatabase((backend) => backend.defragment());
    const took = clock.monotonic() - begun;
    log.info("finished defragment", { took: `${took}ms`, "current-db-size-bytes-diff": state.backend.size() - before });
    telemetry.timelineEvent(
      "defragmented",
      this.parts.status.term,
      `defragmented its database from ${before} to ${state.backend.size()} bytes`,
    );
    return pb.DefragmentResponse.create();
  }

  async hash(): Promise<pb.HashResponse> {
    const { state, meters, clock } = this.parts;
    const begun = clock.monotonic();
    const hash = await state.withDatabase((backend) => backend.hash(isMemberLocalKey));
    meters.store.hash.observe((clock.monotonic() - begun) / 1000);
    return pb.HashResponse.create({ hash });
  }

  async hashKv(request: pb.HashKVRequest): Promise<pb.HashKVResponse> {
    const { state } = this.parts;
    const { hash, revision, compactRevision } = await state.withDatabase(() => state.store.hashKv(request.revision));
    return pb.HashKVResponse.create({ hash, compactRevision, hashRevision: revision });
  }

  snapshot(): Promise<DatabaseStream> {
    const { log, state } = this.parts;
    log.info("sending database snapshot to client", { "total-bytes": state.backend.size() });
    return state.withDatabase((backend) => backend.snapshot());
  }

  async moveLeader(request: pb.MoveLeaderRequest, context: RequestContext): Promise<pb.MoveLeaderResponse> {
    const target = this.parts.state.cluster.member(request.targetID);
    if (target === undefined || target.isLearner) throw new EtcdError("BadLeaderTransferee");
    if (!this.parts.status.isLeader) throw new EtcdError("NotLeader");
    if (!(await this.parts.leadership.transfer(request.targetID, context.signal, MOVE_LEADER_MAX_MS))) {
      throw new StatusError(Code.Unknown, "etcdserver: request timed out, leader transfer took too long");
    }
    return pb.MoveLeaderResponse.create();
  }

  async downgrade(request: pb.DowngradeRequest): Promise<pb.DowngradeResponse> {
    const { state, log } = this.parts;
    const { cluster } = state;
    switch (request.action) {
      case pb.DowngradeRequest_DowngradeAction.VALIDATE:
        await this.checkDowngrade(request.version);
        break;
      case pb.DowngradeRequest_DowngradeAction.ENABLE: {
        const ver = await this.checkDowngrade(request.version);
        await this.proposeDowngrade({ enabled: true, ver });
        break;
      }
      case pb.DowngradeRequest_DowngradeAction.CANCEL:
        // if there is nothing to cancel, etcd only logs it
        await this.cancelDowngrade().catch((error: unknown) => {
          if (!(error instanceof StatusError)) throw error;
          log.warn("failed to cancel downgrade", { error: error.message });
        });
        break;
      default:
        throw new StatusError(Code.Unknown, "etcdserver: unknown method");
    }
    const version = cluster.version();
    return pb.DowngradeResponse.create({ version: version === undefined ? "" : minorOf(version) });
  }

  async cancelDowngrade(): Promise<void> {
    const { reads, state } = this.parts;
    await reads.wait();
    if (!state.cluster.downgradeInfo().enabled) throw new EtcdError("NoInflightDowngrade");
    await this.proposeDowngrade({ enabled: false, ver: "" });
  }

  private async proposeDowngrade(init: Partial<DowngradeInfoSetRequest>): Promise<void> {
    const { error } = await this.parts.proposals.propose({ downgradeInfoSet: DowngradeInfoSetRequest.create(init) });
    if (error !== undefined) throw error;
  }

  /** @returns the target as a cluster version. @throws EtcdError */
  private async checkDowngrade(text: string): Promise<string> {
    const parsed = parseVersion(text) ?? parseVersion(`${text}.0`);
    if (parsed === undefined) throw new EtcdError("WrongDowngradeVersionFormat");
    const target = clusterVersionOf(parsed);
    const { cluster } = this.parts.state;
    if (cluster.version() === undefined) throw new EtcdError("ClusterVersionUnavailable");
    await this.parts.reads.wait();
    const current = parseVersion(cluster.version())!;
    if (compareVersions(target, downgradeTargetOf(clusterVersionOf(current))) !== 0)
      throw new EtcdError("InvalidDowngradeTargetVersion");
    if (cluster.downgradeInfo().enabled) throw new EtcdError("DowngradeInProcess");
    return printVersion(target);
  }
}

function alarmName(type: number): string {
  return Object.entries(pb.AlarmType).find(([, value]) => value === type)?.[0] ?? String(type);
}
