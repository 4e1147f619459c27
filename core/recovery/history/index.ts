/** The history of a backup: its changes, their times, and its extension with the WAL. */
import type { ExtendHistory } from "../backup/index.ts";

// What changed.
export { isDeletion } from "./changes/cascades.ts";
export { diffChange, type HistoryFilter, listHistory } from "./changes/list.ts";
export { ChangeTimeline } from "./changes/timeline.ts";
export { writesOf } from "./changes/writers.ts";

// Undoing it.
export type { UndoSelection } from "./changes/undo-selection.ts";
export { undoChanges } from "./undo.ts";

// When it changed.
export { firstRevision, momentOf, outsideHistory, revisionAt } from "./times/moment.ts";
export { parseTime, TIME_FORMS, timeText, zoneAt } from "./times/time-text.ts";

/** An option of `Backup.open`. Loaded on first use, because it needs a member's stores and a snapshot does not. */
export const extendHistory: ExtendHistory = async (source, older, task) =>
  (await import("./wal/extend.ts")).extendHistory(source, older, task);
