/** Reads "What does this survive?" as a window does. */
import type { Effects, SurvivalReport } from "../../core/contract/survival/state.ts";
import type { Lab } from "../../core/lab/index.ts";

export const readSurvival = (lab: Lab, probe = false): Promise<SurvivalReport> =>
  lab.execute("survival.read", { probe }) as Promise<SurvivalReport>;

/** Writes, reads and, with Kubernetes, the API: "stops partial stops". */
export const outcomesOf = ({ writes, reads, api }: Effects): string =>
  [writes, reads, api].flatMap((effect) => effect?.outcome ?? []).join(" ");

/** By the name of each row. */
export async function predictedOutcomes(lab: Lab): Promise<Record<string, string>> {
  const { rows } = (await readSurvival(lab)).table;
  return Object.fromEntries(rows.map(({ name, predicted }) => [name, outcomesOf(predicted)]));
}
