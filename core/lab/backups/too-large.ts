/** The error for a reply that exceeds its limit. The command line has none. */
import { formatBytes } from "../../base/text/numbers.ts";
import { CommandError } from "../../contract/backend.ts";
import { type ReaderCommand, REPLY_BYTES_MAX } from "./reader-protocol.ts";

const ALTERNATIVES: Partial<Record<ReaderCommand, readonly [subject: string, subcommand: string]>> = {
  "backups.check": ["report", "check FILE"],
  "backups.size": ["report", "size FILE"],
  "backups.object": ["value", "get FILE TYPE NAME -o yaml"],
  "backups.extract": ["export", "extract FILE -n NAMESPACE"],
  "backups.diff": ["comparison", "diff OLD NEW"],
  "backups.rehearsalSource": ["rehearsal", "rehearse FILE"],
  "backups.diffObject": ["comparison", "diff OLD NEW"],
};

export function tooLarge(command: ReaderCommand): CommandError {
  const [subject, subcommand] = ALTERNATIVES[command] ?? ["result", "get FILE TYPE"];
  const problem = `this ${subject} exceeds the UI's limit of ${formatBytes(REPLY_BYTES_MAX)}`;
  return new CommandError("too-large", `${problem}. Use the command line: quorum-lab backup ${subcommand}`);
}
