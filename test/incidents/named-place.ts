import { posix } from "node:path";
import type { Cause } from "../../core/contract/diagnosis/report.ts";
import type { Incident } from "../../core/drills/format/incidents/incident.ts";

/** Whether the place of a cause is a file, unit or object that the incident's own scripts or explanation name. */
export function namesPlace(found: Cause | undefined, { breakScript, repairScript, cause }: Incident): boolean {
  const words = found?.place?.split(" ").map((word) => posix.basename(word).replace(/:\d+$|\.service$/, "")) ?? [];
  return words.some(
    (word) => word.length > 3 && [breakScript, repairScript, cause].some((text) => text.includes(word)),
  );
}
