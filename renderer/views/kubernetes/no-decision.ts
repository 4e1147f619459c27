/** Explains why a pod has no scheduling decision. Pure. */
import type { PodPlacement } from "../../../core/contract/kubernetes/state.ts";
import type { LabState } from "../../../core/contract/state.ts";
import { objectsText } from "../../text/objects.ts";

const t = objectsText.scheduling;

type Lab = Pick<LabState, "lab" | "services" | "controlPlane">;

/** False if it is not known, or if a drill hides it. */
function lacksScheduler({ lab, services, controlPlane }: Lab): boolean {
  if (lab.concealed === true || controlPlane === undefined) return false;
  const running = [...services.filter(({ active }) => active === "active"), ...controlPlane.embedded];
  return !running.some(({ name }) => name === "kube-scheduler");
}

export function whyNoDecision(pod: PodPlacement, state: Lab | null): string {
  if (pod.mirror) return t.mirror(pod.node);
  if (pod.placedBy !== "") return t.placed(pod);
  if (pod.node !== "") return t.unseen(pod.node);
  if (!["", "default-scheduler"].includes(pod.scheduler)) return t.otherScheduler(pod.scheduler);
  if (pod.gates.length > 0) return t.gated(pod.gates);
  if (state?.lab.rehearsal === true) return t.rehearsal;
  return state !== null && lacksScheduler(state) ? t.stopped : t.pending;
}
