/** How a backup is restored on its platform. The commands are the catalog's. */
import { argument, type Result } from "../../../findings/index.ts";
import { COPY_BY_HAND, notRunOn } from "../../../procedures/index.ts";
import type { CheckContext } from "../context.ts";
import { restoreWithEtcd } from "./etcd.ts";
import { VENDOR_RESTORES } from "./vendors.ts";

/** A finding has only the command that restores. So it says what must come first, and where the other steps are. */
export function howToRestore(context: CheckContext): Result {
  const { vendor, platform, backup } = context;
  const result = vendor === undefined ? restoreWithEtcd(context) : VENDOR_RESTORES[vendor](context);
  const notRun = notRunOn(vendor ?? platform?.id);
  if (notRun === "") return result;
  const runbook = backup.worded({
    cli: `quorum-lab backup rehearse ${argument(backup.input.file.name)} --runbook FILE --skip-rehearsal`,
    ui: "the runbook of the Rehearse tab",
  });
  return {
    ...result,
    message: `${notRun} ${COPY_BY_HAND} ${result.message}`,
    evidence: [...(result.evidence ?? []), ...(vendor === undefined ? [] : [`all steps, with guards: ${runbook}`])],
  };
}
