/** Short labels for the faults on a link or a member. */
import { hostFaults, isHostFault } from "../../core/contract/faults/host/index.ts";
import { isLinkFault, linkFaults } from "../../core/contract/faults/link/index.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import { text } from "../text/index.ts";

export function badgeOf({ kind }: ActiveFault): string {
  if (isLinkFault(kind)) return linkFaults[kind].window.badge;
  return isHostFault(kind) ? hostFaults[kind].window.badge : text.faults.kinds[kind];
}

function markOf(fault: ActiveFault): string {
  const mark = isLinkFault(fault.kind) ? linkFaults[fault.kind].window.mark : undefined;
  return mark?.(fault.amount) ?? badgeOf(fault);
}

export const marksOf = (faults: readonly ActiveFault[]): string => faults.map(markOf).join(", ");
