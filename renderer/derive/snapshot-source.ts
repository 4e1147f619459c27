/** A snapshot copies one member's database, even a stale one. Picks the best member, and warns about other choices. */
import type { MemberView } from "../../core/contract/members/state.ts";
import { text } from "../text/index.ts";

const t = text.snapshots;
const revisionOf = (member: MemberView): number => member.raft?.revision ?? 0;

/** The leader or, without one, the running member with the highest revision. */
export function bestSource(members: readonly MemberView[], leader: MemberView | null): MemberView | undefined {
  return (
    leader ??
    members.filter(({ process }) => process === "running").sort((a, b) => revisionOf(b) - revisionOf(a))[0] ??
    members[0]
  );
}

/** @returns a warning, or "" if the member is a good source */
export function cautionOf(member: MemberView, members: readonly MemberView[], leader: MemberView | null): string {
  if (member.process !== "running") return t.saveSilent(member.host, text.process[member.process]);
  const best = bestSource(members, leader)!;
  // Under load, even a healthy follower is slightly behind.
  const follows = leader !== null && member.raft?.lead === leader.id;
  return follows || revisionOf(member) >= revisionOf(best)
    ? ""
    : t.saveBehind(member.host, revisionOf(member), best.host, revisionOf(best));
}
