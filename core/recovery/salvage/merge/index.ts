/** Makes sure that more input never gives less: a partial result gets what each input gives when it is salvaged alone. */
import { rm } from "node:fs/promises";
import type { Task } from "../../etcd-files/index.ts";
import { isBetter } from "../better.ts";
import type { Member } from "../members.ts";
import type { Outcome } from "../replay/run-plan.ts";
import { Merger } from "./merger.ts";

/** What an input has changed in the result. */
export interface Contribution {
  readonly name: string;
  readonly taken: number;
  readonly removed: number;
}

/**
 * @param salvageAlone writes a new file, which is removed here; it returns undefined if that member gives nothing
 * @returns a contribution for each member that shares the result's history and gives anything alone
 */
export async function mergeInputs(
  combined: Outcome,
  members: readonly Member[],
  salvageAlone: (member: Member) => Promise<Outcome | undefined>,
  task: Task,
): Promise<{ outcome: Outcome; contributions: Contribution[] }> {
  const { history } = combined.plan;
  const isRelated = (member: Member): boolean => history.members.includes(member);
  const [merger, contributions] = [new Merger(task), new Array<Contribution>()];
  let outcome = combined;
  // The records of related members can show that another input has the same history.
  for (const member of members.toSorted((a, b) => Number(isRelated(b)) - Number(isRelated(a)))) {
    let other = await salvageAlone(member);
    if (other === undefined) continue;
    let { name } = member;
    if (
      isRelated(member) &&
      other.revision > outcome.revision &&
      isBetter(other, outcome, true) &&
      combined.plan.replay !== "restore"
    ) {
      name = outcome.plan.base?.member.name ?? name;
      [outcome, other] = [{ ...other, plan: { ...other.plan, history } }, outcome];
    }
    // A database that has lost the restored keys has its writes at other revisions than the cluster had.
    const isUseful = !outcome.complete && !other.concerns.includes("restore-lost");
    const merged = isUseful ? await merger.merge(outcome, other, isRelated(member)) : undefined;
    await rm(other.path);
    if (merged === undefined) continue;
    outcome = merged.outcome;
    contributions.push({ name, taken: merged.taken, removed: merged.removed });
  }
  return { outcome, contributions };
}
