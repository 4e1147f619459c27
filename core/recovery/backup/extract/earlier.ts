/** Says where to look for what was deleted before an input's history begins. */
import type { Backup } from "../backup.ts";

export function whereEarlierIs(backup: Backup): string {
  const { input, furtherBack } = backup;
  if (input.member === undefined) return `${furtherBack} Otherwise, use an older snapshot.`;
  const pages = "the database's free pages for what was deleted before";
  return backup.worded({
    cli: `"quorum-lab backup history" lists the changes since, and --deleted also searches ${pages}. ${furtherBack}`,
    ui: `The History tab lists the changes since. ${furtherBack} To search ${pages}, run \`quorum-lab backup get DIRECTORY TYPE -A --deleted\`.`,
  });
}

/** Ends the message that something was not found; "" if the history is whole. */
export function earlierHint(backup: Backup): string {
  const { compactRevision } = backup.summary;
  return compactRevision > 0 ? `. The history begins at revision ${compactRevision}. ${whereEarlierIs(backup)}` : "";
}
