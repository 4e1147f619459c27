/** Glossary entries for labels that depend on the lab's state. */
import type { GlossaryId } from "../../core/contract/glossary/terms.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import { roleOf } from "../derive/member-display.ts";

/** Undefined while the member has no role, for example because it is stopped. */
export function roleTerm(member: MemberView): GlossaryId | undefined {
  const role = roleOf(member);
  return role === "pre-candidate" ? "pre-vote" : (role ?? undefined);
}

/** By the name of the service on a host. */
export const SERVICE_TERMS: Readonly<Record<string, GlossaryId>> = {
  "kube-apiserver": "api-server",
  "kube-controller-manager": "controller",
  "kube-scheduler": "scheduler",
  kubelet: "kubelet",
};
