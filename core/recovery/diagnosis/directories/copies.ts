/**
 * Files can seem damaged when they are not: those of a running member are read or copied at different moments, and an
 * interrupted transfer lacks some. The fix for damage would then give up a healthy member.
 */
import type { Directory, Fault } from "../../data-directory/index.ts";

/** of-running-member: the log that was copied with it ends while etcd runs. incomplete: its archive is damaged. */
export type Copy = "of-running-member" | "incomplete";

const KEEP_RUNNING = "Only a stopped member's files can be checked, but do not stop a healthy member for that.";

/** Writes mix pages and files of different ages. They do not remove the database or the WAL, or change the history. */
function mayComeFromWrites({ files, wal }: Directory, { id }: Fault): boolean {
  const isComplete = files.database !== undefined && wal.segments.length > 0;
  return isComplete && id !== "foreign-database" && id !== "member-data-lost";
}

export function withoutFaultsOfCopy(directory: Directory, copy: Copy | undefined): Directory {
  const { faults, isChanging } = directory;
  if (isChanging)
    return notChecked(
      directory,
      `its files changed while they were read, so etcd is running or restarting. ${KEEP_RUNNING}`,
    );
  if (copy === undefined || faults.length === 0) return directory;
  const seen = `in this copy, ${faults[0]!.text}.`;
  if (copy === "incomplete")
    return notChecked(
      directory,
      `${seen} But the archive is cut off or corrupt. Copy it again, or salvage it if it is the only copy.`,
    );
  if (!faults.every((fault) => mayComeFromWrites(directory, fault))) return directory;
  return notChecked(
    { ...directory, isChanging: true },
    `${seen} But the log beside it ends while etcd runs, and a copy of changing files can look like that. If etcd was not running, unpack the data directory, and name it separately. ${KEEP_RUNNING}`,
  );
}

/** A database with damage is dropped, so that no comparison or alarm rests on it. */
function notChecked(directory: Directory, why: string): Directory {
  const { database } = directory;
  const isSound = database.content?.damage.length === 0;
  return {
    ...directory,
    database: isSound ? database : { ...database, content: undefined, problem: "unreadable" },
    starts: "not-checked",
    reason: `Not checked: ${why}`,
    faults: [],
  };
}
