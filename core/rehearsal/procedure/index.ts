/** The steps that recover a cluster in each scenario. Pure. */
import type { Scenario } from "../../contract/rehearsal.ts";
import type { ProcedureInput, Step } from "./step.ts";

/** Why the scenario cannot occur in this cluster; "" if it can. */
export function whyNotApplicable(scenario: Scenario, { profile, namespace }: ProcedureInput): string {
  if (scenario === "lost-quorum" && profile.members.length < 2)
    return "the cluster has one member, so losing its quorum is a total loss";
  if (scenario !== "deleted-namespace") return "";
  if (profile.controlPlane === null) return "the backup has no Kubernetes objects";
  return namespace === "" ? "the backup has no namespace that can be deleted" : "";
}

/** In lost-quorum, the first member is the survivor. */
export function procedure(_scenario: Scenario, _input: ProcedureInput): Step[] {
  return [];
}
