/** The steps that recover a cluster in each scenario. Pure. */
import type { Scenario } from "../../contract/rehearsal.ts";
import { deletedNamespace } from "./deleted-namespace.ts";
import { lostQuorum } from "./lost-quorum.ts";
import type { ProcedureInput, Step } from "./step.ts";
import { totalLoss } from "./total-loss.ts";

const PROCEDURES: Readonly<Record<Scenario, (input: ProcedureInput) => Step[]>> = {
  "total-loss": totalLoss,
  "lost-quorum": lostQuorum,
  "deleted-namespace": deletedNamespace,
};

/** Why the scenario cannot occur in this cluster; "" if it can. */
export function whyNotApplicable(scenario: Scenario, { profile, namespace }: ProcedureInput): string {
  if (scenario === "lost-quorum" && profile.members.length < 2)
    return "the cluster has one member, so losing its quorum is a total loss";
  if (scenario !== "deleted-namespace") return "";
  if (profile.controlPlane === null) return "the backup has no Kubernetes objects";
  return namespace === "" ? "the backup has no namespace that can be deleted" : "";
}

/** In lost-quorum, the first member is the survivor. */
export function procedure(scenario: Scenario, input: ProcedureInput): Step[] {
  return PROCEDURES[scenario](input);
}
