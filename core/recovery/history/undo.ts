/** Plans the undo of the selected changes of a history. */
import { type Backup, gapsAt, planUndo, type Undo, type UndoRequest } from "../backup/index.ts";
import { selectChanges, type UndoSelection } from "./changes/undo-selection.ts";
import { writesOf } from "./changes/writers.ts";

/** @throws BackupError if no change is selected, or a choice is not in the plan; the signal's reason */
export async function undoChanges(
  backup: Backup,
  selection: UndoSelection,
  options: Omit<UndoRequest, "changes" | "describe">,
): Promise<Undo> {
  const changes = await selectChanges(backup, selection, options);
  const { plan, script } = await planUndo(backup, { ...options, changes, describe: await writesOf(backup, options) });
  // Objects do not expire, apart from events, which are never created again.
  const gaps = changes.some(({ resource }) => resource === "") ? gapsAt(backup, changes[0]!.revision - 1) : [];
  return { plan: { ...plan, notes: [...gaps, ...plan.notes] }, script };
}
