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
  // Of Kubernetes' objects only events expire, and those are never created again.
  const reach = changes.some(({ resource }) => resource === "")
    ? backup.reach
    : { ...backup.reach, unnamedDeletions: [] };
  const gaps = gapsAt({ reach }, changes[0]!.revision - 1);
  return { plan: { ...plan, warnings: [...gaps, ...plan.warnings] }, script };
}
