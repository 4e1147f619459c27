/** The files of a running member are read or copied at different moments, so they can seem damaged when they are not. */
import type { Directory, Fault } from "../../data-directory/startup.ts";

const KEEP_RUNNING = "Only a stopped member's files can be checked, but do not stop a healthy member for that.";

/** A copy can mix pages and files of different ages. It cannot lack the database or the WAL, or have another history. */
function mayComeFromCopy({ database, wal }: Directory, { id }: Fault): boolean {
  const isComplete = database.content !== undefined && wal.segments.length > 0;
  return isComplete && id !== "foreign-database" && id !== "member-data-lost";
}

/** @param wasCopiedRunning whether the log that was copied with it shows that etcd was running */
export function allowingForWrites(directory: Directory, wasCopiedRunning: boolean): Directory {
  const { faults, isChanging, database } = directory;
  const isSuspect = wasCopiedRunning && faults.length > 0 && faults.every((one) => mayComeFromCopy(directory, one));
  if (!isChanging && !isSuspect) return directory;
  const why = isChanging
    ? "its files changed while they were read, so etcd is running or restarting"
    : `in this copy, ${faults[0]!.text}. But the log beside it ends while etcd runs, and a copy of changing files can look like that. If etcd was not running, unpack the data directory, and name it separately`;
  const isSound = database.content?.damage.length === 0;
  return {
    ...directory,
    isChanging: true,
    database: isSound ? database : { ...database, content: undefined, problem: "changing" },
    starts: "not-checked",
    reason: `Not checked: ${why}. ${KEEP_RUNNING}`,
    faults: [],
  };
}
