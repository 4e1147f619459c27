/**
 * etcdctl's help layout since 3.7: cobra's default, with grouped commands and the global flags listed by `etcdctl
 * options`.
 */
import { type Command, commandName, Exit, type RunOptions } from "../cobra/command.ts";
import { cobraUsage, flagLines, type UsageStyle } from "../cobra/usage.ts";
import { globalFlags } from "./globals.ts";

const style: UsageStyle = {
  groups: {
    "Key-value commands": ["compaction", "del", "get", "lease", "put", "txn", "watch"],
    "Cluster maintenance commands": ["alarm", "defrag", "downgrade", "endpoint", "member", "move-leader", "snapshot"],
    "Concurrency commands": ["elect", "lock"],
    "Authentication commands": ["auth", "role", "user"],
    "Utility commands": ["check", "completion", "help", "make-mirror", "options", "version"],
  },
  hidesRootFlags: true,
  // commands with their own examples get no hint
  summary: (command) =>
    command.commands === undefined || command.example !== undefined
      ? command.short
      : `${command.short}. Use \`etcdctl ${commandName(command)} --help\` to see subcommands`,
};

export const helpOptions: RunOptions = {
  help(path) {
    const { long, short } = path.at(-1)!;
    return `${(long ?? short).trim()}\n\n${cobraUsage(path, style)}Use "etcdctl options" for a list of global command-line options (applies to all commands).\n`;
  },
  usage: (path) => cobraUsage(path, style),
};

export const optionsCommand: Command = {
  use: "options",
  short: "Show the global command-line flags",
  run(_flags, io) {
    io.stdout.write(`The following options can be passed to any command:\n\n${flagLines(globalFlags)}`);
    return Promise.resolve(Exit.Success);
  },
};
