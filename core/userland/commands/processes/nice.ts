/** nice: runs a command. The niceness has no effect. */
import type { Commands, ShellCommand } from "../command.ts";
import { wrapperCommand } from "./wrapper-command.ts";

const startNicely = wrapperCommand("nice", "adjustment,n:", 125, (options) => {
  const by = options.value("adjustment");
  if (by !== undefined && !/^[-+]?\d+$/.test(by)) return `nice: invalid adjustment ‘${by}’\n`;
  return options.words.length === 0
    ? "nice: a command must be given with an adjustment\nTry 'nice --help' for more information.\n"
    : undefined;
});

const nice: ShellCommand = async (io, shell) => {
  const [first, ...rest] = io.argv;
  // -10 is -n 10
  if (first !== undefined) return startNicely({ ...io, argv: [first.replace(/^-(?=-?\d)/, "-n"), ...rest] }, shell);
  io.stdout.write("0\n");
  return 0;
};

export const commands: Commands = { nice };
