/** The steps that recover a cluster in each scenario. Pure. */
import type { Scenario } from "../../../contract/rehearsal/state.ts";
import { deletedNamespace } from "./deleted-namespace.ts";
import { lostHosts, whyNoRebuild } from "./lost-hosts/index.ts";
import { lostQuorum } from "./lost-quorum.ts";
import type { ProcedureInput, Step } from "./step.ts";
import { totalLoss } from "./total-loss.ts";
import { isStacked } from "./control-plane.ts";
import { expiredCertificates } from "./expired-certificates.ts";
import { nospace } from "./nospace.ts";
import { replaceMember } from "./replace-member.ts";

const PROCEDURES: Readonly<Record<Scenario, (input: ProcedureInput) => Step[]>> = {
  "total-loss": totalLoss,
  "lost-quorum": lostQuorum,
  "deleted-namespace": deletedNamespace,
  "replace-member": replaceMember,
  nospace,
  "expired-certificates": expiredCertificates,
  "lost-hosts": lostHosts,
};

/** Why the scenario cannot occur in this cluster; "" if it can. */
export function whyNotApplicable(scenario: Scenario, input: ProcedureInput): string {
  const { profile, namespace } = input;
  if (scenario === "lost-hosts") return whyNoRebuild(input);
  if (scenario === "lost-quorum" && profile.members.length < 2)
    return "the cluster has one member, so losing its quorum is a total loss";
  if (scenario === "replace-member" && profile.members.length < 3)
    return "the cluster has fewer than three members, so it has no quorum without one of them";
  if (scenario === "expired-certificates") {
    const isKubeadm = profile.distribution === "kubeadm" && isStacked(profile) && profile.members[0]!.tls !== null;
    return isKubeadm ? "" : "its procedure is for kubeadm with stacked etcd";
  }
  if (scenario !== "deleted-namespace") return "";
  if (profile.controlPlane === null) return "the backup has no Kubernetes objects";
  return namespace === "" ? "the backup has no namespace that can be deleted" : "";
}

export function procedure(scenario: Scenario, input: ProcedureInput): Step[] {
  return PROCEDURES[scenario](input);
}
