/** Warns before the data of a lab that was made from a backup is copied to another place. */
import { plainLine } from "../base/text/plain-line.ts";
import { readLabFile } from "../lab/library/lab-file.ts";

/** @param copy what will hold the data too: "the clone" @throws LabDirectoryError */
export function warnOfBackupCopy(directory: string, copy?: string): void {
  const file = readLabFile(directory);
  if (file?.shape?.rehearsal !== true) return;
  const too = copy === undefined ? "" : `, and so will ${copy}: protect it like the backup`;
  const warning = `${file.name} holds a full copy of the data in a backup, including its Secrets${too}`;
  process.stderr.write(`quorum-lab: warning: ${plainLine(warning)}\n`);
}
