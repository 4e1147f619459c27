/** Selects the changes to undo: rows of the history by their revisions, or the rows of a period that match a filter. */
import type { HistoryChange, HistoryEntry } from "../../../contract/backups/history.ts";
import { type Backup, changedApplyRecords, lastState, routineGroup, type SelectedChange } from "../../backup/index.ts";
import { BackupError, type Task } from "../../etcd-files/index.ts";
import { firstRevision } from "../times/moment.ts";
import { isDeletion } from "./cascades.ts";
import { type HistoryFilter, listHistory } from "./list.ts";

/** The filter's period is selected if it has `after`. Its other parts also limit the revisions. */
export interface UndoSelection extends HistoryFilter {
  readonly revisions?: readonly number[] | undefined;
}

const idOf = ({ revision, key }: HistoryChange): string => `${revision} ${key}`;
const flat = (entries: readonly HistoryEntry[]): HistoryChange[] =>
  entries.flatMap(({ cascade, ...change }) => [change, ...cascade]);

/** @returns them oldest first @throws BackupError if there is none */
export async function selectChanges(backup: Backup, selection: UndoSelection, task: Task): Promise<SelectedChange[]> {
  const { revisions = [], ...filter } = selection;
  const found = new Map<string, SelectedChange>();
  if (filter.after !== undefined)
    for (const change of await changesInPeriod(backup, filter, task))
      found.set(idOf(change), { ...change, isNamed: false });
  for (const revision of revisions)
    for (const change of await changesAt(backup, revision, filter, task))
      found.set(idOf(change), { ...change, isNamed: true });
  return [...found.values()].sort((a, b) => a.revision - b.revision);
}

/** An apply that changes no value is only counted in the history. But it changes what the next apply does. */
async function entriesOf(backup: Backup, filter: HistoryFilter, task: Task): Promise<HistoryEntry[]> {
  const { entries } = await listHistory(backup, filter, task);
  const listed = new Set(flat(entries).map(idOf));
  const all = flat((await listHistory(backup, { ...filter, routine: true }, task)).entries);
  const isApply = (one: HistoryChange): boolean => {
    if (listed.has(idOf(one)) || one.change !== "changed" || routineGroup(backup.summary, one) !== undefined)
      return false;
    const [before, after] = [one.revision - 1, one.revision].map(
      (revision) => backup.objects.readStored(backup.objects.entry(one.key, revision)!.record).object,
    );
    return before !== undefined && after !== undefined && changedApplyRecords(before, after).length > 0;
  };
  return [...entries, ...all.filter(isApply).map((one) => ({ ...one, cascade: [] }))];
}

async function changesAt(
  backup: Backup,
  revision: number,
  filter: HistoryFilter,
  task: Task,
): Promise<HistoryChange[]> {
  backup.checkRevision(revision);
  if (revision <= firstRevision(backup))
    throw new BackupError(
      "not-found",
      `the history begins at revision ${revision}, and lacks the state before it. ${backup.furtherBack}`,
    );
  const listAt = async (at: number, wanted: HistoryFilter): Promise<HistoryChange[]> =>
    flat(await entriesOf(backup, { ...wanted, after: at - 1, until: at }, task));
  // Any write during an object's deletion stands for that deletion.
  const [record, other] = backup.database.records.between(revision, revision);
  const isObject =
    record !== undefined && other === undefined && backup.objects.layout.locate(record.key).resource !== "";
  const state = isObject ? lastState(backup, record.key, revision) : undefined;
  const at = state !== undefined && state.began > firstRevision(backup) && !state.compacted ? state.began : revision;
  const changes = await listAt(at, filter);
  if (changes.length > 0) return changes;
  const [unfiltered] = await listAt(at, {});
  const subject = `revision ${revision}${record === undefined ? "" : `, a write of ${record.key},`}`;
  throw new BackupError(
    "not-found",
    unfiltered === undefined
      ? backup.worded({
          cli: `${subject} is not a change that "backup history" lists. Give the revision in the row of the change itself.`,
          ui: `${subject} is a routine write, which cannot be undone. Select the row of the change itself.`,
        })
      : `${subject} does not match the filter`,
  );
}

async function changesInPeriod(backup: Backup, filter: HistoryFilter, task: Task): Promise<HistoryChange[]> {
  const matching = new Set(flat(await entriesOf(backup, filter, task)).map(idOf));
  // A filter can hide the cause of a cascade, whose changes would then look deliberate.
  const entries = await entriesOf(backup, { after: filter.after, until: filter.until }, task);
  const changes = entries.flatMap(({ cascade, ...change }) => {
    const isTaken = (one: HistoryChange): boolean => isDeletion(change) && isDeletion(one) && matching.has(idOf(one));
    // What an object's deletion takes along is found later. A deletion of several keys is only its writes.
    const byCause = matching.has(idOf(change)) && change.resource !== "";
    const others = cascade.filter((one) =>
      byCause ? isOwnCause(one, change) && matching.has(idOf(one)) : isTaken(one),
    );
    return matching.has(idOf(change)) ? [change, ...others] : others;
  });
  if (changes.length === 0) throw new BackupError("not-found", "no change in that period matches");
  return changes;
}

/** A deletion shows no manager, so a person's deletion of a claim or a Secret can be listed under its owner's rollout. */
function isOwnCause(change: HistoryChange, cause: HistoryChange): boolean {
  return !isDeletion(cause) && isDeletion(change) && ["persistentvolumeclaims", "secrets"].includes(change.resource);
}
