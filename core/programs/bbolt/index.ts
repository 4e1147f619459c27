/** bbolt: inspects and repairs a member's database or a snapshot. Commands and output follow the CLI of bbolt 1.5. */
import { type Command, Exit, runCommand } from "../cobra/command.ts";
import { completionCommand } from "../cobra/completion.ts";
import { cobraHelp, cobraUsage } from "../cobra/usage.ts";
import type { Program } from "../program.ts";
import { compactCommand } from "./compact.ts";
import { contentCommands } from "./contents.ts";
import { pageCommands } from "./pages.ts";
import { statsCommand } from "./stats.ts";
import { unsupportedBboltCommand } from "./source.ts";
import { surgeryCommand } from "./surgery.ts";

const tree: Command = {
  use: "bbolt",
  short: "Inspects a bbolt file, such as a member's database or a snapshot",
  wholeNames: true,
  commands: [
    ...contentCommands,
    ...pageCommands,
    statsCommand,
    compactCommand,
    surgeryCommand,
    ...["bench", "dump", "page-item"].map(unsupportedBboltCommand),
    completionCommand(() => tree),
    {
      use: "version",
      short: "Prints the version of bbolt",
      run(_flags, io) {
        // the version that bbolt 1.5.0 prints
        io.stdout.write("bbolt Version: 1.4.0-alpha.0\n");
        return Promise.resolve(Exit.Success);
      },
    },
  ],
};

export const bbolt: Program = (io) =>
  runCommand(tree, io, { help: cobraHelp, usage: cobraUsage, usageAfterFailures: true });
