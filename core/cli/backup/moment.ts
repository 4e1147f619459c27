/** The options with which a command reads an earlier state: --at, --revision and --older-snapshot. */
import { type Backup, gapsAt } from "../../recovery/backup/index.ts";
import { extendHistory, parseTime, revisionAt, TIME_FORMS } from "../../recovery/history/index.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { BackupCall, OpenOptions } from "./command.ts";

export interface OpenedAt {
  readonly backup: Backup;
  /** undefined: the newest */
  readonly revision: number | undefined;
}

/** Whether an option asks for an earlier state. */
export const asksForPast = (call: BackupCall): boolean =>
  ["at", "revision", "older-snapshot"].some((option) => call.flag(option));

/** Call it before the input is read, which can take long. @throws UsageError */
export function checkTime(option: string, text: string): void {
  if (parseTime(text, 0) !== undefined) return;
  const hint = /^\d+$/.test(text) ? ". For a revision, use --revision" : "";
  throw new UsageError(`--${option} takes a time such as ${TIME_FORMS}${hint}`);
}

/** Opens the input with all of its history. @throws UsageError, BackupError */
export function openWithHistory(
  call: BackupCall,
  path: string,
  { olderSnapshot = call.text("older-snapshot"), ...options }: OpenOptions = {},
): Promise<Backup> {
  if (olderSnapshot === "") throw new UsageError("--older-snapshot is empty; was no backup found?");
  return call.open(path, { withWal: true, extendHistory, olderSnapshot, ...options });
}

/** The history is read only if an option or the caller asks for it. @throws UsageError, BackupError */
export async function openAtMoment(
  call: BackupCall,
  path: string,
  { withHistory = false, ...options }: OpenOptions & { readonly withHistory?: boolean } = {},
): Promise<OpenedAt> {
  const [at, given] = [call.text("at"), call.count("revision")];
  if (at !== undefined && given !== undefined) throw new UsageError("--at cannot be combined with --revision");
  if (at !== undefined) checkTime("at", at);
  const needsHistory = asksForPast(call) || withHistory;
  const backup = await (needsHistory ? openWithHistory(call, path, options) : call.open(path, options));
  const moment = at ?? given;
  const revision = moment === undefined ? undefined : await resolveMoment(call, backup, moment);
  if (revision !== undefined) for (const gap of gapsAt(backup, revision)) call.note(`note: ${gap}`);
  return { backup, revision };
}

/** Tells the user which revision a time is. @param moment a time, or a revision @throws BackupError */
export async function resolveMoment(call: BackupCall, backup: Backup, moment: string | number): Promise<number> {
  if (typeof moment === "number") {
    backup.checkRevision(moment);
    return moment;
  }
  const { revision, notes } = await revisionAt(backup, moment, call.task);
  for (const note of notes) call.note(note);
  return revision;
}
