/** Handlers of the KV API (server/etcdserver/v3_server.go; quota checks from api/v3rpc/quota.go). */
import type { ApplyResponse, ApplyResult } from "../../apply/applier.ts";
import { checkTxnAuth } from "../../apply/auth-checks.ts";
import { executeRange } from "../../apply/execute-range.ts";
import { executeReadOnlyTxn, isReadOnlyTxn, isSerializableTxn } from "../../apply/execute-txn.ts";
import { CompactionStoppedError } from "../../mvcc/compactor.ts";
import { EtcdError } from "../../../base/proto/errors.ts";
import { AlarmType } from "../../../base/proto/gen/etcdserverpb.ts";
import type * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import type { RequestContext } from "../api.ts";
import type { AuthGate } from "./auth-gate.ts";
import type { MemberParts } from "../member-parts.ts";
import { raiseAlarm } from "../consensus/raise-alarm.ts";

/**
 * Proposes a request as the calling user and waits until it is applied.
 * @throws EtcdError InvalidAuthToken, or the error from applying the request
 */
export function proposeAndWait<T extends ApplyResponse>(
  { gate, proposals }: MemberParts,
  request: Partial<InternalRaftRequest>,
  context: RequestContext,
): Promise<T> {
  // saves one promise while auth is disabled
  if (!gate.enabled) return proposals.propose(request, undefined, context).then(responseOf<T>);
  return gate
    .identify(context)
    .then((info) => proposals.propose(request, info, context))
    .then(responseOf<T>);
}

function responseOf<T extends ApplyResponse>(result: ApplyResult): T {
  if (result.error !== undefined) throw result.error;
  return result.response as T;
}

/**
 * Rejects a request that would exceed the quota before it is proposed, and raises the alarm. @throws EtcdError NoSpace
 */
export async function checkQuota(
  parts: MemberParts,
  request: Pick<InternalRaftRequest, "put" | "txn" | "leaseGrant">,
): Promise<void> {
  const { state, memberId } = parts;
  if (state.quota.fits(state.backend, request)) return;
  await raiseAlarm(parts, memberId, AlarmType.NOSPACE);
  throw new EtcdError("NoSpace");
}

export class KvRequests {
  constructor(private readonly parts: MemberParts) {}

  range(request: pb.RangeRequest, context: RequestContext): Promise<pb.RangeResponse> {
    const { state, clock, meters } = this.parts;
    const get = (): pb.RangeResponse | Promise<pb.RangeResponse> => {
      const begun = clock.monotonic();
      const answer = (response: pb.RangeResponse): pb.RangeResponse => {
        meters.server.range.observe((clock.monotonic() - begun) / 1000);
        return response;
      };
      const fail = (error: unknown): never => {
        meters.server.rangeFailed.observe((clock.monotonic() - begun) / 1000);
        throw error;
      };
      try {
        const found = state.store.inTurns((view) => executeRange(view, request));
        return found instanceof Promise ? found.then(answer, fail) : answer(found);
      } catch (error) {
        return fail(error);
      }
    };
    return this.read(
      "range",
      request.serializable,
      context,
      (info) => state.auth.checkRange(info, request.key, request.rangeEnd),
      get,
    );
  }

  put(request: pb.PutRequest, context: RequestContext): Promise<pb.PutResponse> {
    const { state } = this.parts;
    // hot path: not async, and allocates few objects, to limit garbage collection
    const asked = { put: request, txn: undefined, leaseGrant: undefined };
    if (!state.quota.fits(state.backend, asked)) {
      return checkQuota(this.parts, asked).then(() => proposeAndWait(this.parts, { put: request }, context));
    }
    return proposeAndWait(this.parts, { put: request }, context);
  }

  deleteRange(request: pb.DeleteRangeRequest, context: RequestContext): Promise<pb.DeleteRangeResponse> {
    return proposeAndWait(this.parts, { deleteRange: request }, context);
  }

  async txn(request: pb.TxnRequest, context: RequestContext): Promise<pb.TxnResponse> {
    const { state } = this.parts;
    if (isReadOnlyTxn(request)) {
      const get = (): pb.TxnResponse | Promise<pb.TxnResponse> =>
        state.store.inTurns((view) => executeReadOnlyTxn(view, request));
      return this.read(
        "readonlyTxn",
        isSerializableTxn(request),
        context,
        (info) => checkTxnAuth(state.auth, info, state.lessor, request),
        get,
      );
    }
    await checkQuota(this.parts, { put: undefined, txn: request, leaseGrant: undefined });
    return proposeAndWait(this.parts, { txn: request }, context);
  }

  async compact(request: pb.CompactionRequest, context: RequestContext): Promise<pb.CompactionResponse> {
    const { proposals, state, telemetry, gate } = this.parts;
    const begun = telemetry.now();
    const result = await proposals.propose({ compaction: request }, await gate.identify(context), context);
    const response = responseOf<pb.CompactionResponse>(result);
    if (request.physical && result.compacted !== undefined) {
      await result.compacted.catch((error: unknown) => {
        throw error instanceof CompactionStoppedError ? new EtcdError("Stopped", { cause: error }) : error;
      });
      await state.backend.commit();
    }
    telemetry.timelineEvent(
      "compacted",
      this.parts.status.term,
      `compacted the history before revision ${request.revision} in ${Math.round(telemetry.now() - begun)} ms`,
    );
    return response;
  }

  /** Serves a read that does not go through the Raft log. @param check checks permissions while auth is enabled */
  private async read<T>(
    kind: string,
    serializable: boolean,
    context: RequestContext,
    check: Parameters<AuthGate["read"]>[1],
    get: () => T | Promise<T>,
  ): Promise<T> {
    const { reads, gate, clock, meters } = this.parts;
    const begun = clock.monotonic();
    let success = false;
    try {
      if (!serializable) await reads.wait();
      const got = gate.enabled ? gate.read(context, check, get) : get();
      const response = got instanceof Promise ? await got : got;
      success = true;
      return response;
    } finally {
      meters.server.requests.observe(kind, success, (clock.monotonic() - begun) / 1000);
    }
  }
}
