import { hostFaults, isHostFault } from "./host/index.ts";
import { LESSON_LAB } from "../labs/state.ts";
import type { FaultKind } from "./state.ts";

/** Whether the fault makes something unavailable, rather than only slow or inaccurate. The UI shows these in red. */
export function isSevere(kind: FaultKind): boolean {
  return isHostFault(kind)
    ? hostFaults[kind].hard
    : ["cut", "powered-off", "component-isolated", "zone-off", "zone-isolated"].includes(kind);
}

/** A lesson uses the step modes and slow motion to teach. In its lab, the UI neither counts nor heals them as faults. */
export function isLessonPace(labId: string | undefined, kind: FaultKind): boolean {
  return labId?.startsWith(LESSON_LAB) === true && ["step-mode", "slow-motion", "controller-steps"].includes(kind);
}
