/** Finds the revision for `quorum-lab salvage --at`. */
import { statSync } from "node:fs";
import { Backup } from "../recovery/backup/index.ts";
import { extendHistory, revisionAt } from "../recovery/history/index.ts";
import { BackupError } from "../recovery/etcd-files/index.ts";
import type { HistorySources } from "../recovery/salvage/index.ts";
import type { BackupCall } from "./backup/command.ts";
import { checkTime } from "./backup/moment.ts";
import { UsageError } from "./syntax/usage-error.ts";

type Moment = Awaited<ReturnType<typeof revisionAt>>;

const USE_REVISION = 'Find the revision with "quorum-lab backup history", and use --revision.';

/** Checks the command line before any input is read. @returns the function that reads the times @throws UsageError */
export function revisionFinder(call: BackupCall, time: string): (sources: HistorySources) => Promise<number> {
  checkTime("at", time);
  if (call.input.operands.some(isPipe))
    throw new UsageError("--at reads each input twice, so it cannot read a pipe. Save it to a file, or use --revision");
  return async ({ directories, snapshots }) => {
    const [moments, errors] = [new Array<Moment>(), new Array<BackupError>()];
    // A damaged member, or a snapshot that does not fit, must not hide the times that the other inputs have.
    for (const directory of directories)
      for (const olderSnapshot of [...snapshots, undefined])
        try {
          moments.push(await momentIn(call, directory, olderSnapshot, time));
          break;
        } catch (error) {
          if (!(error instanceof BackupError)) throw error;
          if (olderSnapshot === undefined) errors.push(error);
        }
    // Each revision had certainly been written by then, so the highest is the closest.
    const [moment] = moments.sort((a, b) => b.revision - a.revision);
    if (moment === undefined) throw noTimes(errors);
    for (const note of moment.notes) call.note(note);
    return moment.revision;
  };
}

function isPipe(path: string): boolean {
  if (path === "-" || path === "/dev/stdin") return true;
  try {
    return statSync(path).isFIFO();
  } catch {
    // Opening the input reports the cause.
    return false;
  }
}

async function momentIn(
  call: BackupCall,
  path: string,
  olderSnapshot: string | undefined,
  time: string,
): Promise<Moment> {
  const backup = await Backup.open(path, { ...call.backupOptions(), withWal: true, extendHistory, olderSnapshot });
  try {
    return await revisionAt(backup, time, call.task);
  } finally {
    backup.close();
  }
}

function noTimes(errors: readonly BackupError[]): BackupError {
  const [first] = errors;
  if (first === undefined)
    return new BackupError("not-found", `--at takes the times from a WAL, and no input has one. ${USE_REVISION}`);
  const messages = [...new Set(errors.map(({ message }) => message.replace(/\.?$/, ".")))];
  return new BackupError(first.code, `--at found no revision: ${messages.join(" ")}`);
}
