/** A snapshot is one member's database as it is, whatever the others have: whose to take, and what to say of another choice. */
import type { MemberView } from "../../core/contract/state.ts";
import { text } from "../text/index.ts";

const t = text.snapshots;
const revisionOf = (member: MemberView): number => member.raft?.revision ?? 0;

/** The leader; where there is none, who has most of those that run. */
export function bestSource(members: readonly MemberView[], leader: MemberView | null): MemberView | undefined {
  return (
    leader ??
    members.filter(({ process }) => process === "running").sort((a, b) => revisionOf(b) - revisionOf(a))[0] ??
    members[0]
  );
}

/** @returns "" where nothing speaks against it */
export function cautionOf(member: MemberView, members: readonly MemberView[], leader: MemberView | null): string {
  if (member.process !== "running") return t.saveSilent(member.host, text.process[member.process]);
  const best = bestSource(members, leader)!;
  // under load a sound follower is always a little behind
  const follows = leader !== null && member.raft?.lead === leader.id;
  return follows || revisionOf(member) >= revisionOf(best)
    ? ""
    : t.saveBehind(member.host, revisionOf(member), best.host, revisionOf(best));
}
