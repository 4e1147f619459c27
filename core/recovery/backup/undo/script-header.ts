/** The first lines of an undo script. */
import { plainLine } from "../../../base/text/plain-line.ts";
import { someOf } from "../extract/notes.ts";
import type { Draft } from "./draft.ts";

/** By these, the command line recognizes a script that it may replace. */
export const SCRIPT_START = "#!/bin/sh\n# Written by quorum-lab backup undo";

export function scriptHeader({ backup, request }: Draft, promise: string): string {
  const revisions = someOf([...new Set(request.changes.map(({ revision }) => String(revision)))]);
  return `${SCRIPT_START}, from ${plainLine(backup.summary.file.name)}, which ends at revision ${backup.summary.revision}.
# It undoes the changes of these revisions: ${revisions}. ${promise}
# With --dry-run, it only tries each step. With --take-back, it reverses its steps.
# It stops if it cannot verify the cluster, unless you add --unverified-cluster.
# It can have the values of Secrets. Keep it private, and delete it afterward.
`;
}
