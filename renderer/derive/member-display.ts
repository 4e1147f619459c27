/** How a member is displayed: one shape per role, and a hollow one when its process is not running. */
import type { MemberView } from "../../core/contract/members/state.ts";
import { text } from "../text/index.ts";

export type MemberShape = "leader" | "follower" | "candidate" | "learner" | "down" | "paused" | "starting" | "bare";

/** A host on which etcd has not been set up yet. It does not count as down. */
export function hasNoEtcd(member: MemberView): boolean {
  return member.spare === true && member.process === "stopped";
}

export function shapeOf(member: MemberView): MemberShape {
  if (hasNoEtcd(member)) return "bare";
  if (member.process === "stopped" || member.process === "killed" || member.process === "failed") return "down";
  if (member.process === "paused") return "paused";
  if (!isLive(member) || member.raft === null) return "starting";
  switch (member.raft.role) {
    case "leader":
      return "leader";
    case "learner":
      return "learner";
    case "candidate":
    case "pre-candidate":
      return "candidate";
    case "follower":
      return "follower";
  }
}

/**
 * Whether the member's Raft status is current: its process is running and has reported. A member is not ready for
 * clients until there is a leader, but it can already vote and lead.
 */
export function isLive({ process, processSince, raft }: MemberView): boolean {
  return raft !== null && (process === "running" || (process === "starting" && raft.observedAt > processSince));
}

/** The Raft role of a running member. A stopped member has none, whatever it last reported. */
export function roleOf(member: MemberView): NonNullable<MemberView["raft"]>["role"] | null {
  return isLive(member) && member.raft !== null ? member.raft.role : null;
}

/** The member's role if it is running, otherwise the state of its process. */
export function memberLabel(member: MemberView): string {
  if (hasNoEtcd(member)) return text.cluster.bare;
  const role = roleOf(member);
  return role === null ? text.process[member.process] : text.roles[role];
}

/** The CSS class for a term's color. */
export function termClass(term: number): string {
  return `t${term % 4}`;
}
