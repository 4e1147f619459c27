/** Decides in the reader process whether a backup can become a lab. */
import type { Backup } from "../../recovery/backup/index.ts";
import { CommandError } from "../../contract/backend.ts";
import type { RestoreSource } from "./reader-protocol.ts";

/** @throws CommandError if a member could not run on it */
export async function restoreSourceOf(backup: Backup): Promise<RestoreSource> {
  const { input, database, summary } = backup;
  if (summary.digest === "invalid" || database.damage.length > 0)
    throw new CommandError(
      "damaged",
      `${input.file.name} is damaged and cannot be restored. Its readable objects can still be exported.`,
    );
  const notes = await backup.warnings();
  if (database.metadata.authEnabled) notes.push("Authentication is enabled, with the users of the original cluster.");
  return {
    path: input.databasePath,
    bytes: summary.databaseBytes,
    hasDigest: summary.digest === "valid",
    etcdVersion: summary.etcdVersion,
    notes,
  };
}
