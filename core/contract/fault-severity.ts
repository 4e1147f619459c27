import { hostFaults, isHostFault } from "./host-faults/index.ts";
import type { FaultKind } from "./state.ts";

/** Whether the fault makes something unavailable, rather than only slow or inaccurate. The UI shows these in red. */
export function isSevere(kind: FaultKind): boolean {
  return isHostFault(kind) ? hostFaults[kind].hard : kind === "cut" || kind === "powered-off";
}
