/** The read-only steps: those that fetch the evidence for a diagnosis, and the one that comes before a member is given up. */
import type { FixStep } from "../../contract/diagnosis/report.ts";
import type { Platform } from "../../contract/diagnosis/platforms.ts";
import { proceduresFor } from "./catalog.ts";
import { examineStep } from "./examine.ts";
import type { Request, Target } from "./procedures.ts";
import type { Situation } from "./situation.ts";
import { hostOf, sentences, step } from "./steps.ts";

type Need = "etcd-log" | "members" | "alarms" | "disk-latency";

/** Sends requests to running members, in the way of the platform. */
export function requestStep(situation: Situation, target: Target, text: string, ...requests: Request[]): FixStep {
  const { note, command } = proceduresFor(situation).access(situation, target);
  return step(sentences(text, note), command(...requests));
}

/** @param address where the evidence is, if the input names a host, an address or a URL */
export function evidenceStep(need: Need, platform: Platform | undefined, address?: string): FixStep {
  const { log = examineStep, diskLatency } = proceduresFor({ platform });
  const named = hostOf(address ?? "");
  // On the operator's computer, these would mean that computer.
  const host = /^(|localhost|127\.[\d.]+|0\.0\.0\.0|::1?)$/.test(named) ? undefined : named;
  const anyMember = { platform, name: "a member that runs" };
  if (need === "members")
    return requestStep(anyMember, "self", "List the members, and see which are healthy.", "members", "cluster-health");
  if (need === "alarms") return requestStep(anyMember, "self", "See whether an alarm is active.", "alarms");
  return need === "disk-latency" && diskLatency !== undefined ? diskLatency(host) : log(host);
}

/**
 * A quorum alone is not enough: a healthy cluster may have restarted empty with the old IDs, or may have been forced from a
 * member that lagged. Unless there is an alarm, the last command succeeds if all that were asked are healthy.
 * @param whose whose data they must have
 */
export function quorumStep(situation: Situation, whose = "this member's data"): FixStep {
  const { others, othersHaveQuorum, othersHaveData, revision, hasAlarm } = situation;
  const expected = revision === undefined ? "is not below that of your last backup" : `is at least ${revision}`;
  const text = sentences(
    `${othersHaveQuorum && othersHaveData ? "Confirm that" : "Find out whether"} the other members have a quorum and ${whose}.`,
    `They have the data only if their revision ${expected}, and they list the members that you expect: a healthy cluster may have restarted empty.`,
    // Only their data directories show a quorum, so those have been compared already.
    othersHaveQuorum === true
      ? ""
      : "After a restore or a forced new cluster, the revision proves nothing: run `quorum-lab diagnose` on copies of all data directories.",
    hasAlarm ? "" : "Start any other member that is stopped. They have a quorum if any is healthy.",
    others === undefined && !hasAlarm ? "If there is no other member, there is no quorum." : "",
  );
  return requestStep(situation, "others", text, "revision", "members", ...(hasAlarm ? [] : (["health"] as const)));
}
