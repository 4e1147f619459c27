import { EtcdError } from "../../../base/proto/errors.ts";
import { NONE } from "../../raft/index.ts";
import type { MemberParts } from "../member-parts.ts";
import { electionTicks } from "../options.ts";
import { connectedSince, hasQuorumSince } from "../requests/quorum-checks.ts";

/**
 * Chooses the timeout error for a request that started at `begun` (monotonic ms), as parseProposeCtxErr does
 * (server/etcdserver/errors.go).
 */
export function timeoutReason(
  { status, options, state, transport }: Pick<MemberParts, "status" | "options" | "state" | "transport">,
  begun: number,
): EtcdError {
  const { lead, leadElectedAt, memberId } = status;
  const lostAt = leadElectedAt - 2 * electionTicks(options) * options.heartbeatMs;
  if (begun > lostAt && begun < leadElectedAt) return new EtcdError("TimeoutLeaderFail");
  const members = state.cluster.members();
  const since = (id: bigint): number | undefined => transport.activeSince(id);
  if (status.isLeader) {
    if (!hasQuorumSince(members, memberId, since, begun)) return new EtcdError("TimeoutLostConnection");
  } else if (lead !== NONE) {
    const leader = members.filter(({ id }) => id === lead);
    if (connectedSince(leader, memberId, since, begun) === 0) return new EtcdError("TimeoutLostConnection");
  }
  return new EtcdError("Timeout");
}
