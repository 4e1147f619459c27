/** Makes the database of an earlier revision, by stopping one of the usual plans there. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { Candidate } from "../candidates.ts";
import { revisionOf } from "../database/tree.ts";
import { withEarlierDoubts } from "../partial.ts";
import { type History, type Plan, plansOf, ranked, restorePlansOf } from "../plans.ts";
import { MismatchError } from "../replay/replay.ts";
import { type Outcome, type ReplayOptions, runPlanUntil } from "../replay/run-plan.ts";
import { firstRevisionOf } from "../replay/rewind.ts";
import { type Reach, unreachable } from "./refusal.ts";

export interface RolledBack extends Outcome {
  /** the last revision that the files show of the same history; for a snapshot that no WAL continues, of any */
  readonly lastRevision: number;
  /** the same for all inputs, which is higher if the cluster was restored with a bump since */
  readonly highestRevision: number;
}

/** Never merges inputs, because another input's last known state of a key may be a later one. @throws BackupError */
export async function rollBack(
  histories: readonly History[],
  revision: number,
  directory: string,
  options: ReplayOptions,
): Promise<RolledBack> {
  const reaches: Reach[] = [];
  const done = new Set<Candidate | History>();
  let best: Outcome | undefined;
  let mismatch = "";
  for (const [at, plan] of plansFor(histories, revision).entries()) {
    const isDone = done.has(plan.base ?? plan.history) && !addsToEarlierPlans(plan, revision);
    const isNeedless = best !== undefined && (best.complete || plan.start.revision > revision);
    // Only its replay shows how far a restore has bumped the revision of a member that has lost its database.
    if (isDone || (isNeedless && plan.replay !== "restore")) continue;
    const path = join(directory, `${plan.replay}-${at}.db`);
    let discarded: string | undefined = path;
    try {
      const { whole, stopped } = await runPlanUntil(plan, revision, path, options);
      done.add(plan.base ?? plan.history);
      reaches.push({ plan, from: await firstRevisionOf(whole.plan, options), to: whole.revision });
      const outcome = stopped && withEarlierDoubts(stopped);
      if (outcome !== undefined && (best === undefined || hasFewerDoubts(outcome, best)))
        [best, discarded] = [outcome, best?.path];
    } catch (error) {
      if (!(error instanceof MismatchError)) throw error;
      mismatch ||= error.message;
    }
    if (discarded !== undefined) await rm(discarded, { force: true });
  }
  const lastOf = (some: readonly History[]): number =>
    Math.max(
      1,
      ...some.flatMap(({ candidates }) => candidates.map(({ tree }) => revisionOf(tree))),
      ...reaches.flatMap(({ plan, to }) => (some.some(({ log }) => log === plan.history.log) ? to : [])),
    );
  const highestRevision = lastOf(histories);
  if (best === undefined) throw unreachable(revision, { histories, reaches, highestRevision, mismatch });
  const { history } = best.plan;
  return {
    ...best,
    lastRevision: history.log.indexes.length > 0 ? lastOf([history]) : highestRevision,
    highestRevision,
  };
}

/**
 * First the plans that replay the revision's own entry, and so end just after it. Then those whose database is at the
 * revision already. The rest only show what the inputs can give instead.
 */
function plansFor(histories: readonly History[], revision: number): Plan[] {
  const plans = [
    ...ranked(histories.flatMap((history) => plansOf(history, revision))),
    ...restorePlansOf(histories, revision),
  ];
  const turnOf = ({ start, replay }: Plan): number => {
    if (start.revision > revision) return 3;
    if (replay === "restore") return 2;
    return start.revision === revision && replay !== "anchor" ? 1 : 0;
  };
  return plans.filter(knowsItsMoment).sort((a, b) => turnOf(a) - turnOf(b));
}

/** Without its index or its last records, nothing shows which of the later writes a database has. */
function knowsItsMoment({ base, flaws }: Plan): boolean {
  return base === undefined || (base.tree.index !== undefined && flaws.at(-1)?.to !== Infinity);
}

/** Otherwise, a database's later plans check less, and must not overrule what an earlier plan has found. */
function addsToEarlierPlans({ replay, start }: Plan, revision: number): boolean {
  return replay === "restore" || (replay === "index" && start.revision === revision);
}

function hasFewerDoubts(one: Outcome, other: Outcome): boolean {
  const differenceIn = (count: (outcome: Outcome) => number): number => count(one) - count(other);
  return (
    (differenceIn(({ complete }) => Number(!complete)) ||
      differenceIn(({ plan }) => Number(plan.replay === "restore" || plan.isForeign === true)) ||
      differenceIn(({ guessedAfter }) => Number(guessedAfter !== undefined)) ||
      differenceIn(({ lost, keys, concerns }) => lost.length + keys.size + concerns.length)) < 0
  );
}
