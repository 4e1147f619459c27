import { EtcdError } from "../../base/proto/errors.ts";
import { NONE } from "../raft/index.ts";
import type { MemberParts } from "./member-parts.ts";
import { electionTicks } from "./options.ts";
import { connectedSince, hasQuorumSince } from "./quorum-checks.ts";

/** Why a request that began at `begun` (monotonic ms) got no answer (server/etcdserver/errors.go, parseProposeCtxErr). */
export function timeoutReason(
  { standing, options, state, transport }: Pick<MemberParts, "standing" | "options" | "state" | "transport">,
  begun: number,
): EtcdError {
  const { lead, leadElectedAt, memberId } = standing;
  const lostAt = leadElectedAt - 2 * electionTicks(options) * options.heartbeatMs;
  if (begun > lostAt && begun < leadElectedAt) return new EtcdError("TimeoutLeaderFail");
  const members = state.cluster.members();
  const since = (id: bigint): number | undefined => transport.activeSince(id);
  if (standing.isLeader) {
    if (!hasQuorumSince(members, memberId, since, begun)) return new EtcdError("TimeoutLostConnection");
  } else if (lead !== NONE) {
    const leader = members.filter(({ id }) => id === lead);
    if (connectedSince(leader, memberId, since, begun) === 0) return new EtcdError("TimeoutLostConnection");
  }
  return new EtcdError("Timeout");
}
