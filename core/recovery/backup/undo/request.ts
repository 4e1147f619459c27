/** What to undo, as the history module selects it. */
import type { HistoryChange } from "../../../contract/backups/history.ts";
import type { Task } from "../../etcd-files/index.ts";
import type { DescribeWrite } from "../fields/writes.ts";

export interface SelectedChange extends HistoryChange {
  /** It was named by its revision, so it is undone even if a controller made it. */
  readonly isNamed: boolean;
}

export interface UndoRequest extends Task {
  /** oldest first, without what followed from them. A deletion has the revision at which it began. */
  readonly changes: readonly SelectedChange[];
  readonly describe: DescribeWrite;
  /** the IDs of choices; "OBJECT:*" stands for all conflicts of an object */
  readonly force?: readonly string[] | undefined;
  /** Chooses every creation whose deletion destroys nothing else. */
  readonly deleteCreated?: boolean | undefined;
  /** the name of the script in the commands */
  readonly file?: string | undefined;
}
