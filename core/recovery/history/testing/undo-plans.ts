/** Plans an undo in a snapshot that a test describes. */
import type { TestBackups, Write } from "../../backup/testing/backups.ts";
import { CLUSTER } from "../../backup/testing/writes.ts";
import type { UndoSelection } from "../changes/undo-selection.ts";
import { undoChanges } from "../undo.ts";

/** The first of the writes has revision 5. */
export const planner =
  (files: TestBackups) =>
  async (writes: readonly Write[], selection: number | UndoSelection, options = {}) => {
    const backup = await files.open(files.snapshot([...CLUSTER, ...writes]));
    const undo = await undoChanges(
      backup,
      typeof selection === "number" ? { revisions: [selection] } : selection,
      options,
    );
    const { steps, choices, leftAlone, notes, warnings } = undo.plan;
    return {
      ...undo,
      steps: steps.map(({ action, name, fields }) => [action, name, ...fields].join(" ")),
      choices: choices.map(({ kind, id }) => `${kind} ${id}`),
      text: [...choices, ...leftAlone]
        .map(({ reason }) => reason)
        .concat(notes, warnings)
        .join("\n"),
    };
  };
