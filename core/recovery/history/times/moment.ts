/** Finds the revision of a time. */
import { plural } from "../../../base/text/numbers.ts";
import { BackupError, type Task } from "../../etcd-files/index.ts";
import { type Backup, routineGroup } from "../../backup/index.ts";
import { type Clock, clockOf } from "./clock.ts";
import { LEASES } from "./renewals.ts";
import { parseTime, TIME_FORMS, timeText, zonedTime } from "./time-text.ts";

/** The revisions between which a time falls. */
export interface Moment {
  readonly ms: number;
  /** the last revision that had certainly been written; below the history's first if there is none */
  readonly certain: number;
  /** the last revision that may have been written */
  readonly possible: number;
  /** It is later than the last time in the history. */
  readonly isAfterEnd: boolean;
}

/** @param text one of `TIME_FORMS` @throws BackupError */
export async function momentOf(backup: Backup, text: string, task: Task): Promise<Moment> {
  const { summary } = backup;
  const clock = await clockOf(backup, task);
  const endMs = clock.hasTimes ? clock.read(summary.revision).estimate : Date.now();
  const ms = parseTime(text, endMs);
  if (ms === undefined) throw new BackupError("invalid", `"${text}" is not a time such as ${TIME_FORMS}`);
  if (!clock.hasTimes)
    throw new BackupError(
      "not-found",
      `${summary.file.name} has no times, because ${whyNoTimes(backup)}. ` +
        `Use a revision from ${firstRevision(backup)} to ${summary.revision} instead; "backup history" lists them.`,
    );
  const possible = lastPossible(backup, clock, ms);
  let certain = possible;
  // Bounds do not always grow with the revision, so a search by halves could miss this revision.
  while (certain >= firstRevision(backup) && clock.read(certain).latest > ms) certain--;
  return {
    ms,
    certain,
    possible,
    isAfterEnd: ms >= Math.floor(endMs / 1000) * 1000 + 1000,
  };
}

/**
 * The last revision that had certainly been written at that time, so the time of a change gives the state before it.
 * @returns `notes`: what the user should be told, a sentence each
 * @throws BackupError if the time is outside the history
 */
export async function revisionAt(
  backup: Backup,
  text: string,
  task: Task = {},
): Promise<{ revision: number; notes: string[] }> {
  const moment = await momentOf(backup, text, task);
  const { ms, certain, possible, isAfterEnd } = moment;
  if (isAfterEnd || certain < firstRevision(backup)) throw await outsideHistory(backup, moment, task);
  const notes = [`${zonedTime(ms)} is ${await momentText(backup, certain, task)}.`];
  let unsure = 0;
  for (const { key } of backup.database.records.between(certain + 1, possible))
    if (routineGroup(backup.summary, backup.objects.layout.locate(key)) === undefined) unsure++;
  if (unsure > 0)
    notes.push(
      `This leaves out ${plural(unsure, "write")} up to revision ${possible} that may have been made before that time, not counting leases and events. ` +
        'To choose exactly, use --revision; "backup history" lists the revisions.',
    );
  return { revision: certain, notes };
}

/** "revision 812 (2026-03-01 14:05:30 ±3s)" */
async function momentText(backup: Backup, revision: number, task: Task = {}): Promise<string> {
  const time = (await clockOf(backup, task)).timeOf(revision);
  return `revision ${revision}${time === null ? "" : ` (${timeText(time)})`}`;
}

export async function outsideHistory(backup: Backup, { ms, isAfterEnd }: Moment, task: Task): Promise<BackupError> {
  const [from, to] = [firstRevision(backup), backup.summary.revision];
  const range = `from ${await momentText(backup, from, task)} to ${await momentText(backup, to, task)}`;
  const problem = `${zonedTime(ms)} is ${isAfterEnd ? "after" : "not certainly in"} the history of ${backup.summary.file.name}`;
  return new BackupError(
    "not-found",
    `${problem}, which reaches ${range}.${isAfterEnd ? "" : ` ${backup.furtherBack}`}`,
  );
}

/** A clause. */
export function whyNoTimes({ objects }: Backup): string {
  const [lease] = objects.list(LEASES);
  const reading = lease && objects.readStored(lease.record);
  return reading !== undefined && reading.object === undefined && reading.reason === "encrypted"
    ? "they come from Leases, which cannot be read without the cluster's encryption configuration"
    : "etcd stores none, and no Lease of Kubernetes is renewed in its history";
}

export const firstRevision = ({ summary }: Backup): number => Math.max(1, summary.compactRevision);

/** @returns a revision whose successor was certainly written after that time, or the last */
function lastPossible(backup: Backup, clock: Clock, ms: number): number {
  let [low, high] = [firstRevision(backup) - 1, backup.summary.revision];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (clock.read(middle).earliest <= ms) low = middle;
    else high = middle - 1;
  }
  return low;
}
