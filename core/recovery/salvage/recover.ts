/** Makes the best database that some members' files allow: the newest, and among equally new ones, a complete one. */
import { mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { BackupError, type MemberFiles, type Task } from "../etcd-files/index.ts";
import { isBetter } from "./better.ts";
import { findCandidates } from "./candidates.ts";
import { changedError } from "./database/slices.ts";
import { revisionOf } from "./database/tree.ts";
import { groupByHistory } from "./histories.ts";
import { ClusterLog, wasRestored } from "./log/cluster-log.ts";
import { type Member, readMember } from "./members.ts";
import { type Contribution, mergeInputs } from "./merge/index.ts";
import { markOf, withEarlierDoubts } from "./partial.ts";
import { damageOf, type History, type Plan, plansOf, ranked, restorePlansOf } from "./plans.ts";
import { MismatchError } from "./replay/replay.ts";
import { type Outcome, type ReplayOptions, runPlan } from "./replay/run-plan.ts";
import { relateToRestore } from "./restores.ts";
import { rollBack, type RolledBack } from "./rollback/index.ts";

export interface Recovery extends Outcome {
  readonly members: readonly Member[];
  /** why the log does not continue a database; "" if nothing showed that */
  readonly mismatch: string;
  readonly contributions: readonly Contribution[];
  /** the same outcome, if a revision was asked for */
  readonly rollback?: RolledBack;
}

export interface RecoverOptions extends ReplayOptions {
  /** Make the database of this revision, and not the newest. */
  readonly untilRevision?: number | undefined;
}

/**
 * @param directory a private one, in which the database is written
 * @param use is called while the members' files are open
 * @throws BackupError, a system error, or the signal's reason
 */
export async function recover<T>(
  files: readonly MemberFiles[],
  directory: string,
  options: RecoverOptions,
  use: (recovery: Recovery) => Promise<T>,
): Promise<T> {
  const opened: { close(): void }[] = [];
  try {
    const read: Member[] = [];
    for (const one of files) read.push(await readMember(one, opened, options));
    const recovery = await recoverAll(read, directory, options).finally(() => {
      if (read.some(({ databases }) => databases.some(({ file }) => file.hasChanged()))) throw changedError();
    });
    return await use(recovery);
  } finally {
    for (const one of opened) one.close();
  }
}

async function recoverAll(read: readonly Member[], directory: string, options: RecoverOptions): Promise<Recovery> {
  if (options.untilRevision !== undefined) {
    const { members, histories } = await historiesOf(read, options);
    const rollback = await rollBack(histories, options.untilRevision, directory, options);
    return { ...rollback, members, mismatch: "", contributions: [], rollback };
  }
  const { best, members, mismatch } = await runMembers(read, directory, options);
  if (best === undefined) throw nothingLeft(members, mismatch);
  if (best.complete || members.length === 1) return { ...best, members, mismatch, contributions: [] };
  const alone = async (member: Member): Promise<Outcome | undefined> =>
    (await runMembers([read[members.indexOf(member)]!], await mkdtemp(join(directory, "alone-")), options)).best;
  const { outcome, contributions } = await mergeInputs(best, members, alone, options);
  return { ...outcome, members, mismatch, contributions };
}

async function runMembers(
  read: readonly Member[],
  directory: string,
  options: ReplayOptions,
): Promise<{ best: Outcome | undefined; mismatch: string; members: readonly Member[] }> {
  const { members, histories } = await historiesOf(read, options);
  return { ...(await runHistories(histories, directory, options)), members };
}

async function historiesOf(
  read: readonly Member[],
  options: Task,
): Promise<{ members: readonly Member[]; histories: History[] }> {
  const members = await relateToRestore(read, options);
  // A partial snapshot may have guessed records, so it must neither confirm nor contradict the other inputs.
  const partial = members.filter((member) => markOf(member) !== undefined);
  const groups = await groupByHistory(
    members.filter((member) => !partial.includes(member)),
    options,
  );
  const histories: History[] = [];
  for (const group of [...groups, ...partial.map((member) => [member])])
    histories.push(await historyOf(group, options));
  return { members, histories };
}

async function historyOf(members: readonly Member[], task: Task): Promise<History> {
  const applied = members
    .flatMap(({ databases }) => databases)
    .flatMap(({ tree }) => (tree?.index === undefined ? [] : { index: tree.index, term: tree.metadata.appliedTerm }));
  const log = new ClusterLog(
    members.map(({ wal }) => wal),
    applied,
  );
  return { members, log, candidates: await findCandidates(members, log, task) };
}

/** A snapshot is assumed to be the restored one only if the restored members' own files give no complete result. */
async function runHistories(
  histories: readonly History[],
  directory: string,
  options: ReplayOptions,
): ReturnType<typeof runBest> {
  const known = await runBest(
    histories.flatMap((history) => plansOf(history)),
    directory,
    options,
  );
  if (known.best?.complete === true && known.best.plan.base?.member.restore !== "before") return known;
  const assumed = await runBest(restorePlansOf(histories), directory, options);
  const isUsed = assumed.best !== undefined && assumed.best.revision >= (known.best?.revision ?? 0);
  return { best: isUsed ? assumed.best : known.best, mismatch: known.mismatch || assumed.mismatch };
}

async function runBest(
  plans: readonly Plan[],
  directory: string,
  options: ReplayOptions,
): Promise<{ best: Outcome | undefined; mismatch: string }> {
  const done = new Set<Plan["base"]>();
  let best: Outcome | undefined;
  let mismatch = "";
  for (const [at, plan] of ranked(plans).entries()) {
    // The other plans of a database check less, so they must not overrule what this one has found.
    if (done.has(plan.base) || (best !== undefined && !canImprove(plan, damageOf(plan), best))) continue;
    const path = join(directory, `${plan.replay}-${at}.db`);
    let discarded: string | undefined = path;
    try {
      const outcome = withEarlierDoubts(await runPlan(plan, path, options));
      done.add(plan.base);
      if (best === undefined || isBetter(outcome, best, plan.history === best.plan.history))
        [best, discarded] = [outcome, best?.path];
    } catch (error) {
      if (!(error instanceof MismatchError)) throw error;
      mismatch ||= error.message;
    }
    if (discarded !== undefined) await rm(discarded);
  }
  return { best, mismatch };
}

function canImprove({ base, reach }: Plan, damage: number, best: Outcome): boolean {
  // The older meta page lacks only the last commit, which is not worth a partial result.
  const isLastCommit = best.plan.base?.meta === "older" && best.plan.base.database === base?.database;
  if (
    best.complete &&
    damage > 0 &&
    isLastCommit &&
    reach <= Math.max(best.plan.reach, base.tree.metadata.appliedIndex)
  )
    return false;
  if (reach > best.plan.reach || (base !== undefined && revisionOf(base.tree) > best.revision)) return true;
  // Another database may have the key about which the best plan had to guess.
  if (best.guessedAfter !== undefined && reach >= best.index) return true;
  // The best plan has stopped at an entry before a database's index, or has turned out not to be complete.
  return (base?.tree.index ?? 0) > best.index || (damage === 0 && !best.complete && reach >= best.index);
}

function nothingLeft(members: readonly Member[], mismatch: string): BackupError {
  const reasons = members.map(({ name, databases, wal }) => {
    const first = wal.scan.runs[0]?.first;
    let log = `its WAL begins at entry ${first}`;
    if (first === undefined) log = "no WAL entry";
    else if (wasRestored(wal)) log = "its WAL begins after the restore of a snapshot";
    else if (first === 1) log = mismatch || "its WAL ends before the first election";
    return `${name} has ${databases.length === 0 ? "no database" : "no readable record in its database"}, and ${log}`;
  });
  const restored = members.some(({ wal }) => wasRestored(wal)) ? ": the one that was restored, or a later one" : "";
  return new BackupError(
    "damaged",
    `nothing can be salvaged: ${reasons.join("; ")}. Add another member's data directory, or a snapshot of this cluster${restored}.`,
  );
}
