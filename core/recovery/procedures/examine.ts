/** The step that examines a whole host. It follows any input that shows only a symptom. */
import type { FixStep } from "../../contract/diagnosis/report.ts";
import { overSsh, step } from "./steps.ts";

/** @param host undefined if the input does not name it @param which completes "Examine ..." without a name */
export function examineStep(host: string | undefined, which = "a control-plane host"): FixStep {
  return step(
    `Examine ${host ?? which}: run \`sudo quorum-lab diagnose\` there. If that host cannot run Quorum Lab, this command collects the same observations. It changes nothing.`,
    `quorum-lab diagnose --script | ${overSsh(host, "sh")} > host.txt; quorum-lab diagnose host.txt`,
  );
}
