/** The error for a reply that exceeds its limit. The command line has none. */
import { formatBytes } from "../../base/text/numbers.ts";
import { CommandError } from "../../contract/backend.ts";
import { type ReaderCommand, REPLY_BYTES_MAX } from "./reader-protocol.ts";

const ALTERNATIVES: Partial<Record<ReaderCommand, readonly [subject: string, subcommand: string]>> = {
  "backups.check": ["report", "backup check FILE"],
  "backups.size": ["report", "backup size FILE"],
  "backups.object": ["value", "backup get FILE TYPE NAME -o yaml"],
  "backups.extract": ["export", "backup extract FILE -n NAMESPACE"],
  "backups.diff": ["comparison", "backup diff OLD NEW"],
  "backups.changes": ["history", "backup history PATH"],
  "backups.diffChange": ["change", "backup history PATH TYPE NAME"],
  "backups.undo": ["plan", "backup undo PATH --change REVISION"],
  "backups.rehearsalSource": ["rehearsal", "backup rehearse FILE"],
  "backups.diffObject": ["comparison", "backup diff OLD NEW"],
  diagnose: ["diagnosis", "diagnose PATH..."],
  salvage: ["report", "salvage DIRECTORY... -o FILE"],
};

export function tooLarge(command: ReaderCommand): CommandError {
  const [subject, subcommand] = ALTERNATIVES[command] ?? ["result", "backup get FILE TYPE"];
  const problem = `this ${subject} exceeds the UI's limit of ${formatBytes(REPLY_BYTES_MAX)}`;
  return new CommandError("too-large", `${problem}. Use the command line: quorum-lab ${subcommand}`);
}
