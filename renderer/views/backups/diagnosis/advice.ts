/** What the view concludes from a cause's fix. */
import type { Cause } from "../../../../core/contract/diagnosis/report.ts";

/** A member whose cluster has a quorum is replaced instead. */
export function advisesSalvage({ fix }: Cause): boolean {
  return fix.some(({ command }) => command.includes("quorum-lab salvage"));
}
