import { hostFaults, isHostFault } from "./host-faults/index.ts";
import type { FaultKind } from "./state.ts";

/** Something is gone, and not only slower or wrong: told in red. */
export function isHard(kind: FaultKind): boolean {
  return isHostFault(kind) ? hostFaults[kind].hard : kind === "cut" || kind === "powered-off";
}
