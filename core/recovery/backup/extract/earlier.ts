/** Says where to look for what was deleted before an input's history begins. */
import type { Backup } from "../backup.ts";

export function whereEarlierIs({ input, furtherBack }: Backup): string {
  if (input.member === undefined) return `${furtherBack} Otherwise, use an older snapshot.`;
  const search = "--deleted also searches the database's free pages for what was deleted before.";
  return `"quorum-lab backup history" lists the changes since, and ${search} ${furtherBack}`;
}

/** Ends the message that something was not found; "" if the history is whole. */
export function earlierHint(backup: Backup): string {
  const { compactRevision } = backup.summary;
  return compactRevision > 0 ? `. The history begins at revision ${compactRevision}. ${whereEarlierIs(backup)}` : "";
}
