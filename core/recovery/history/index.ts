/** The history of a backup: its changes, their times, and its extension with the WAL. */
import type { ExtendHistory } from "../backup/reach.ts";

/** An option of `Backup.open`. It is loaded on first use, because it needs a member's stores and a snapshot does not. */
export const extendHistory: ExtendHistory = async (source, older, task) =>
  (await import("./wal/extend.ts")).extendHistory(source, older, task);
