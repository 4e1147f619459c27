/** Finds advice for the command line in a text that the UI shows. */
import { COMMANDS } from "../../cli/syntax/commands/index.ts";

const BACKUP = COMMANDS.filter(({ name }) => name.startsWith("backup "));
const FLAGS = new Set(BACKUP.flatMap(({ options }) => Object.keys(options)));
const SUBCOMMANDS = BACKUP.map(({ name }) => name.replace("backup ", "")).join("|");
/** The UI shows a command as code, to be copied: in backticks, or as the end of a text. */
const COMMAND = /`[^`]+`|(?<=^|: )(quorum-lab|etcd[cu]tl|kubectl|cmctl) .*/gs;
const ADVICE = new RegExp(
  String.raw`(?<![\w-])--(${[...FLAGS].join("|")})(?![\w-])|("|use )(quorum-lab )?backup (${SUBCOMMANDS})\b`,
  "g",
);

/** @returns the flags and the commands of `quorum-lab backup` that the text names, outside commands to copy */
export function cliAdviceIn(text: string): string[] {
  return text.replace(COMMAND, "").match(ADVICE) ?? [];
}
