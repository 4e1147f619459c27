/** Finds the commands and flags of programs in their help, so that a new flag is tested without being listed. */

/** Prints the help of a program and of all its subcommands. */
export const WALK = `walk() {
  local help name; help=$("$@" --help 2>&1)
  [ "$help" != "$parent" ] || return 0
  echo "=== $*"; echo "$help"
  local parent=$help
  for name in $(echo "$help" | sed -nE '/^(Available Commands|COMMANDS):/,/^$/ s/^[ \\t]+([a-z][a-z0-9.-]*).*/\\1/p' | uniq); do
    case $name in help | completion | "\${@: -1}") ;; *) [ $# -ge 6 ] || walk "$@" "$name" ;; esac
  done
}
`;

export interface Flag {
  readonly command: string;
  /** with its dashes */
  readonly name: string;
  /** the rest of its line, and the next line */
  readonly help: string;
}

/** A flag that several commands share, with the same description, is listed for the first of them. */
export function flagsIn(walked: string): Flag[] {
  const flags = new Map<string, Flag>();
  for (const page of walked.split(/^=== /m).slice(1)) {
    const command = page.slice(0, page.indexOf("\n"));
    const program = command.replace(/^env \S+ /, "v2-").split(" ")[0];
    const lines = /^[ \t]+(?:-\w(?:, |,))?(--?[a-zA-Z][\w.-]+|-[a-zA-Z]\b)(.*(?:\n[ \t]+[^-\s].*)?)/gm;
    for (const [, name, rest] of page.matchAll(lines)) {
      const help = rest!.replace(/\s+/g, " ");
      const key = `${program} ${name} ${help}`;
      if (name !== "--help" && !flags.has(key)) flags.set(key, { command, name: name!, help });
    }
  }
  return [...flags.values()];
}
