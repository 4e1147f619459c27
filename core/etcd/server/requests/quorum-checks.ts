/**
 * Checks that enough members are connected for a membership change (--strict-reconfig-check;
 * server/etcdserver/server.go, util.go). core/etcd/membership checks that enough of them have started.
 */
import type { Member } from "../../membership/member.ts";

/** A link counts as healthy once it has been up for this long, ms. */
const HEALTH_INTERVAL_MS = 5000;

/** When the connection to a member became active, in monotonic ms; undefined while it is down. */
export type ActiveSince = (id: bigint) => number | undefined;

function quorum(count: number): number {
  return Math.floor(count / 2) + 1;
}

function votersOf(members: readonly Member[]): Member[] {
  return members.filter(({ isLearner }) => !isLearner);
}

/** Counts the members that have been continuously connected since `since`, including the local one. */
export function connectedSince(
  members: readonly Member[],
  self: bigint,
  activeSince: ActiveSince,
  since: number,
): number {
  return members.filter(({ id }) => {
    const active = activeSince(id);
    return id === self || (active !== undefined && active < since);
  }).length;
}

/** The new member is counted as down. */
export function staysHealthyWithOneMore(
  members: readonly Member[],
  self: bigint,
  activeSince: ActiveSince,
  now: number,
): boolean {
  const voters = votersOf(members);
  return (
    voters.length === 1 ||
    connectedSince(voters, self, activeSince, now - HEALTH_INTERVAL_MS) >= quorum(voters.length + 1)
  );
}

/** Whether a quorum of all members has been connected since `since`. */
export function hasQuorumSince(
  members: readonly Member[],
  self: bigint,
  activeSince: ActiveSince,
  since: number,
): boolean {
  return connectedSince(members, self, activeSince, since) >= quorum(members.length);
}

/** A member that is down can always be removed; one that is up, only if the remaining members keep a quorum. */
export function staysHealthyWithout(
  members: readonly Member[],
  id: bigint,
  self: bigint,
  activeSince: ActiveSince,
  now: number,
): boolean {
  if (id !== self && activeSince(id) === undefined) return true;
  const voters = votersOf(members);
  const active = connectedSince(voters, self, activeSince, now - HEALTH_INTERVAL_MS);
  return active - 1 >= 1 + Math.floor((voters.length - 1) / 2);
}

/** The voter that has been connected longest. A stopping leader transfers leadership to it. */
export function longestConnected(
  members: readonly Member[],
  self: bigint,
  activeSince: ActiveSince,
): bigint | undefined {
  let chosen: bigint | undefined;
  let oldest = Infinity;
  for (const { id } of votersOf(members)) {
    const since = activeSince(id);
    if (id === self || since === undefined || since >= oldest) continue;
    oldest = since;
    chosen = id;
  }
  return chosen;
}
