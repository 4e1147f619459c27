/**
 * Applies one Raft log entry to the replicated state, synchronously (etcd server/etcdserver/apply). The result must be
 * the same on every member, so it may depend only on the state: no clock and no randomness.
 * Checks run in etcd's order: CORRUPT alarm, NOSPACE alarm, authorization, the request itself, then the quota. A write
 * that exceeds the quota is applied but returns an error.
 */
import type { AuthStore } from "../auth/auth-store.ts";
import { type AuthInfo, tokenLag } from "../auth/tokens.ts";
import type { Backend } from "../backend/backend.ts";
import type { Lessor } from "../lease/lessor.ts";
import type { Cluster } from "../membership/cluster.ts";
import type { Store } from "../mvcc/api.ts";
import { EtcdError, StatusError } from "../../base/proto/errors.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import type { InternalRaftRequest } from "../../base/proto/gen/internalpb.ts";
import type { AlarmStore } from "./alarm-store.ts";
import { checkEntryAuth } from "./auth-checks.ts";
import { applyAuth, type AuthResponse } from "./auth-requests.ts";
import { executeRange } from "./execute-range.ts";
import { executeDeleteRange, executePut, executeReadOnlyTxn, executeTxn, isReadOnlyTxn } from "./execute-txn.ts";
import { requestCost, type Quota } from "./quota.ts";

export interface ApplierOptions {
  /** Respond as etcd 3.7 does. State changes are identical, because members of both versions share a Raft log. */
  readonly since37: boolean;
  readonly store: Store;
  readonly lessor: Lessor;
  readonly cluster: Cluster;
  readonly alarms: AlarmStore;
  readonly quota: Quota;
  readonly auth: AuthStore;
  /** returns the current backend, which a received snapshot replaces */
  readonly backend: () => Backend;
}

export type ApplyResponse =
  | pb.RangeResponse
  | pb.PutResponse
  | pb.DeleteRangeResponse
  | pb.TxnResponse
  | pb.CompactionResponse
  | pb.LeaseGrantResponse
  | pb.LeaseRevokeResponse
  | pb.LeaseCheckpointResponse
  | pb.AlarmResponse
  | AuthResponse;

/** The result for the proposer: a response or an error, or neither for membership changes. */
export interface ApplyResult {
  readonly response?: ApplyResponse;
  readonly error?: StatusError;
  /** Compaction only: resolves when the records are deleted; rejects if the store is closed first. */
  readonly compacted?: Promise<void>;
}

export interface Applier {
  /**
   * @param index of the entry
   * @param term of the entry
   * @param shouldApplyV3 false if the backend already contains this entry: only in-memory state is updated
   * @returns undefined if there was nothing to apply
   * @throws anything but StatusError: the member must stop
   */
  apply(request: InternalRaftRequest, index: number, term: number, shouldApplyV3: boolean): ApplyResult | undefined;
}

export function createApplier(options: ApplierOptions): Applier {
  return new StateApplier(options);
}

class StateApplier implements Applier {
  constructor(private readonly options: ApplierOptions) {}

  apply(request: InternalRaftRequest, index: number, term: number, shouldApplyV3: boolean): ApplyResult | undefined {
    if (this.applyMembership(request, shouldApplyV3)) return {};
    if (!shouldApplyV3) return undefined;
    try {
      return this.applyState(request, index, term);
    } catch (error) {
      // An etcd error is a response. Continuing after any other error could make members diverge.
      if (error instanceof StatusError) return { error };
      throw error;
    }
  }

  /** Applies the requests that also change in-memory state. @returns whether the request was one of them */
  private applyMembership(request: InternalRaftRequest, shouldApplyV3: boolean): boolean {
    const { cluster } = this.options;
    const { clusterVersionSet, clusterMemberAttrSet, downgradeInfoSet, downgradeVersionTest } = request;
    if (clusterVersionSet !== undefined) cluster.setVersion(clusterVersionSet.ver, shouldApplyV3);
    else if (clusterMemberAttrSet !== undefined) {
      const { name = "", clientUrls = [] } = clusterMemberAttrSet.memberAttributes ?? {};
      cluster.setAttributes(clusterMemberAttrSet.memberID, { name, clientUrls }, shouldApplyV3);
    } else if (downgradeInfoSet !== undefined) {
      const { enabled, ver } = downgradeInfoSet;
      cluster.setDowngradeInfo({ enabled, targetVersion: enabled ? ver : "" }, shouldApplyV3);
    } else return downgradeVersionTest !== undefined;
    return true;
  }

  private applyState(request: InternalRaftRequest, index: number, term: number): ApplyResult {
    const { alarms, quota, backend } = this.options;
    if (alarms.isRaised(pb.AlarmType.CORRUPT) && touchesKeys(request)) throw new EtcdError("Corrupt");
    const cost = requestCost(request);
    if (cost > 0 && alarms.isRaised(pb.AlarmType.NOSPACE)) throw new EtcdError("NoSpace");
    const { auth, lessor } = this.options;
    if (auth.enabled) checkEntryAuth(auth, authInfoOf(request), lessor, request);
    const fits = cost === 0 || quota.fits(backend(), request);
    const result = this.execute(request, index, term);
    // Over quota, the write is still applied, as on every other member, but the client gets an error.
    return fits ? result : { error: new EtcdError("NoSpace") };
  }

  private execute(request: InternalRaftRequest, index: number, term: number): ApplyResult {
    const { store, lessor, since37 } = this.options;
    if (request.put !== undefined) return { response: this.put(request.put) };
    if (request.txn !== undefined) {
      const { txn } = request;
      if (isReadOnlyTxn(txn)) return { response: executeReadOnlyTxn(store, txn) };
      return { response: executeTxn(store, () => store.write(), lessor, txn, since37) };
    }
    if (request.range !== undefined) return { response: executeRange(store, request.range) };
    if (request.deleteRange !== undefined) return { response: this.deleteRange(request.deleteRange) };
    if (request.compaction !== undefined) return this.compact(request.compaction);
    if (request.leaseGrant !== undefined) return { response: this.grant(request.leaseGrant, term) };
    if (request.leaseRevoke !== undefined) {
      const revision = lessor.revoke(request.leaseRevoke.ID, store);
      return { response: pb.LeaseRevokeResponse.create({ header: { ...this.header(term), revision } }) };
    }
    if (request.leaseCheckpoint !== undefined) {
      for (const { ID, remainingTTL } of request.leaseCheckpoint.checkpoints) lessor.checkpoint(ID, remainingTTL);
      return { response: pb.LeaseCheckpointResponse.create({ header: this.header(term) }) };
    }
    if (request.alarm !== undefined) return { response: this.alarm(request.alarm) };
    const auth = applyAuth(this.options.auth, request, {
      statusIsPublic: since37,
      info: authInfoOf(request),
      header: () => this.header(term),
      tokenIndex: index - tokenLag(this.options.cluster.version()),
    });
    if (auth !== undefined) return { response: auth };
    throw new Error(`apply: entry ${index} of term ${term} carries no request that this version knows`);
  }

  private put(request: pb.PutRequest): pb.PutResponse {
    const { store, lessor } = this.options;
    const transaction = store.write();
    try {
      return executePut(transaction, lessor, request);
    } finally {
      transaction.end();
    }
  }

  private deleteRange(request: pb.DeleteRangeRequest): pb.DeleteRangeResponse {
    const transaction = this.options.store.write();
    const response = executeDeleteRange(transaction, request);
    transaction.end();
    return response;
  }

  private compact(request: pb.CompactionRequest): ApplyResult {
    const { store } = this.options;
    const compacted = store.compact(request.revision);
    // Only a `physical` compaction awaits this. After a failure, the next start resumes the compaction.
    compacted.catch(() => undefined);
    const header = pb.ResponseHeader.create({ revision: store.revision() });
    return { response: pb.CompactionResponse.create({ header }), compacted };
  }

  private grant(request: pb.LeaseGrantRequest, term: number): pb.LeaseGrantResponse {
    const lease = this.options.lessor.grant(request.ID, request.TTL);
    return pb.LeaseGrantResponse.create({ header: this.header(term), ID: lease.id, TTL: lease.ttlSeconds });
  }

  private alarm(request: pb.AlarmRequest): pb.AlarmResponse {
    const { alarms } = this.options;
    const { action, memberID, alarm: type } = request;
    if (action === pb.AlarmRequest_AlarmAction.GET) return pb.AlarmResponse.create({ alarms: alarms.list(type) });
    if (action === pb.AlarmRequest_AlarmAction.ACTIVATE) {
      return pb.AlarmResponse.create({ alarms: type === pb.AlarmType.NONE ? [] : [alarms.activate(memberID, type)] });
    }
    const lifted = alarms.deactivate(memberID, type);
    return pb.AlarmResponse.create({ alarms: lifted === undefined ? [] : [lifted] });
  }

  private header(term: number): pb.ResponseHeader {
    const { cluster, store } = this.options;
    return { clusterId: cluster.clusterId, memberId: cluster.localId, revision: store.revision(), raftTerm: term };
  }
}

/** The user who proposed an entry; undefined if the member itself did, or if auth was not yet enabled. */
function authInfoOf({ header }: InternalRaftRequest): AuthInfo | undefined {
  return header === undefined ? undefined : { username: header.username, revision: header.authRevision };
}

/** Whether the CORRUPT alarm blocks the request. */
function touchesKeys(request: InternalRaftRequest): boolean {
  return (
    request.put !== undefined ||
    request.range !== undefined ||
    request.deleteRange !== undefined ||
    request.txn !== undefined ||
    request.compaction !== undefined ||
    request.leaseGrant !== undefined ||
    request.leaseRevoke !== undefined
  );
}
