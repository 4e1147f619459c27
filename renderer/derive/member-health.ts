/** A member's health, which is all that green, amber and red say about it. */
import type { MemberView } from "../../core/contract/members/state.ts";
import type { LabState } from "../../core/contract/state.ts";
import { text } from "../text/index.ts";
import { type ClusterStatus, follows } from "./cluster-status.ts";
import { hasNoEtcd, memberLabel, roleOf, shapeOf } from "./member-display.ts";

export interface MemberHealth {
  /** Also the CSS class of its color. */
  readonly tone: "good" | "warn" | "bad" | "faint";
  /** Why a running member is not healthy; "" if it is healthy, or if the state of its process says why. */
  readonly problem: string;
}

/** A member is healthy if it has no alarm, and is or follows a leader that a majority follows. */
export function healthOf(member: MemberView, cluster: ClusterStatus | null): MemberHealth {
  const t = text.cluster.problems;
  const shape = shapeOf(member);
  if (shape === "bare") return { tone: "faint", problem: "" };
  if (shape === "down") return { tone: "bad", problem: "" };
  if (shape === "paused" || shape === "starting") return { tone: "warn", problem: "" };
  const leader = cluster?.leader ?? null;
  if (leader === null || !follows(member, leader))
    return { tone: "warn", problem: roleOf(member) === "leader" ? t.noMajority : t.noLeader };
  const alarms = member.raft?.alarms ?? [];
  return alarms.length > 0 ? { tone: "warn", problem: t.alarm(alarms) } : { tone: "good", problem: "" };
}

/** Like `healthOf`, but also for a host without etcd, such as a worker. */
export function hostHealthOf(
  member: MemberView,
  { lab, faults, services }: Pick<LabState, "lab" | "faults" | "services">,
  cluster: ClusterStatus | null,
): { readonly tone: MemberHealth["tone"]; readonly label: string } {
  // The task may be to find the broken host.
  if (lab.concealed === true) return { tone: "faint", label: "" };
  const isOwn = ({ host }: { readonly host: string }): boolean => host === member.host;
  if (faults.some((fault) => isOwn(fault) && fault.kind === "powered-off"))
    return { tone: "bad", label: text.cluster.poweredOff };
  if (hasNoEtcd(member) && services.some((one) => isOwn(one) && one.name === "kubelet" && one.active === "active"))
    return { tone: "good", label: text.cluster.kubeletRuns };
  return { tone: healthOf(member, cluster).tone, label: memberLabel(member) };
}
