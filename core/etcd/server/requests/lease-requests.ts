/**
 * Handlers of the Lease API (server/etcdserver/v3_server.go). The leader tracks expiry, so renewals are forwarded to
 * it.
 */
import { Code, EtcdError, StatusError } from "../../../base/proto/errors.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import type { RequestContext } from "../api.ts";
import { forwardToLeader } from "./forward-to-leader.ts";
import { checkQuota, proposeAndWait } from "./kv-requests.ts";
import type { MemberParts } from "../member-parts.ts";
import { NotPrimary } from "../peers/peer-http.ts";

/** how long to wait for committed entries to be applied */
const APPLY_TIMEOUT_MS = 1000;

/** etcd has no gRPC error for this, so clients see the code Unknown. */
function notPrimary(): StatusError {
  return new StatusError(Code.Unknown, "not a primary lessor");
}

export class LeaseRequests {
  constructor(private readonly parts: MemberParts) {}

  async grant(request: pb.LeaseGrantRequest, context: RequestContext): Promise<pb.LeaseGrantResponse> {
    await checkQuota(this.parts, { put: undefined, txn: undefined, leaseGrant: request });
    const { ids, gate } = this.parts;
    let ID = request.ID;
    // generated IDs are always positive
    while (ID === 0n) ID = ids.next() & 0x7fff_ffff_ffff_ffffn;
    await gate.requireUser(context);
    return proposeAndWait(this.parts, { leaseGrant: { ...request, ID } }, context);
  }

  async revoke(request: pb.LeaseRevokeRequest, context: RequestContext): Promise<pb.LeaseRevokeResponse> {
    await this.parts.gate.requireUser(context);
    return proposeAndWait(this.parts, { leaseRevoke: request }, context);
  }

  /** @returns TTL, seconds. @throws EtcdError LeaseNotFound, a timeout */
  async renew(id: bigint, context: RequestContext): Promise<number> {
    const { gate, options, state } = this.parts;
    if (this.parts.status.isLeader) {
      if (!(await this.parts.leadership.ensure())) throw notPrimary();
      // an unknown lease may have been granted by an entry that is not applied yet
      if (options.gates.FastLeaseKeepAlive !== true || state.lessor.lookup(id) === undefined) await this.waitApplied();
      if (gate.enabled) await gate.checkRenewal(id, context);
      try {
        return await this.renewHere(id);
      } catch (error) {
        if (!(error instanceof NotPrimary)) throw error;
      }
    }
    if (gate.enabled) await gate.checkRenewal(id, context);
    return forwardToLeader(this.parts, context.signal, (url, timeoutMs) =>
      this.parts.calls.renewLease(url, id, timeoutMs),
    );
  }

  /** Renews a lease as the primary lessor. @throws NotPrimary; EtcdError LeaseNotFound */
  async renewHere(id: bigint): Promise<number> {
    try {
      return await this.parts.state.lessor.renew(id);
    } catch (error) {
      if (error instanceof EtcdError && error.reason === "NotLeader") throw new NotPrimary();
      throw error;
    }
  }

  async timeToLive(request: pb.LeaseTimeToLiveRequest, context: RequestContext): Promise<pb.LeaseTimeToLiveResponse> {
    const { gate, state } = this.parts;
    await gate.requireUser(context);
    const { revision } = state.auth;
    if (request.keys) await gate.checkLeaseKeys([request.ID], context);
    const found = await this.times(request, context.signal);
    if (request.keys && gate.enabled && revision !== state.auth.revision) throw new EtcdError("AuthOldRevision");
    return found;
  }

  private async times(request: pb.LeaseTimeToLiveRequest, signal: AbortSignal): Promise<pb.LeaseTimeToLiveResponse> {
    if (this.parts.status.isLeader) {
      await this.waitApplied();
      try {
        const found = this.timeToLiveHere(request.ID, request.keys);
        if (found === undefined) throw new EtcdError("LeaseNotFound");
        return found;
      } catch (error) {
        if (error instanceof NotPrimary) throw new EtcdError("LeaderChanged", { cause: error });
        throw error;
      }
    }
    return forwardToLeader(this.parts, signal, (url, timeoutMs) =>
      this.parts.calls.leaseTimeToLive(url, request.ID, request.keys, timeoutMs),
    );
  }

  /** As the primary lessor; undefined if there is no such lease. @throws NotPrimary */
  timeToLiveHere(id: bigint, keys: boolean): pb.LeaseTimeToLiveResponse | undefined {
    const { lessor } = this.parts.state;
    if (!lessor.isLeading) throw new NotPrimary();
    const found = lessor.timeToLive(id, keys);
    if (found === undefined) return undefined;
    // the header must be present, though empty: the forwarding follower fills it in, and upstream etcd requires it
    return pb.LeaseTimeToLiveResponse.create({
      header: pb.ResponseHeader.create(),
      ID: id,
      TTL: found.ttlSeconds,
      grantedTTL: found.grantedTtlSeconds,
      keys: [...found.keys],
    });
  }

  async list(context: RequestContext): Promise<pb.LeaseLeasesResponse> {
    const { gate, state } = this.parts;
    const ids = state.lessor.list();
    await gate.checkLeaseKeys(ids, context);
    return pb.LeaseLeasesResponse.create({ leases: ids.map((ID) => pb.LeaseStatus.create({ ID })) });
  }

  private async waitApplied(): Promise<void> {
    if (!(await this.parts.applying.reaches(this.parts.status.committed, APPLY_TIMEOUT_MS)))
      throw new EtcdError("TimeoutWaitAppliedIndex");
  }
}
