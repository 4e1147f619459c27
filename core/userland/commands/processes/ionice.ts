/** ionice: runs a command. The I/O priority has no effect, because all hosts of a lab share one disk. */
import type { Commands, ShellCommand } from "../command.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { wrapperCommand } from "./wrapper-command.ts";

const IONICE = "class,c: classdata,n: pid,p: ignore,t";
const CLASSES: ReadonlySet<string> = new Set(["0", "1", "2", "3", "none", "realtime", "best-effort", "idle"]);
const usual = "none: prio 0\n";

const start = wrapperCommand("ionice", IONICE, 1, (options) => {
  const priority = options.value("class");
  return priority === undefined || CLASSES.has(priority)
    ? undefined
    : `ionice: unknown scheduling class: '${priority}'\n`;
});

const ionice: ShellCommand = (io, shell) => {
  const options = new Arguments(io.argv, IONICE, 1);
  // for a running process, report the priority but do not set it: that is up to the local computer
  if (options.problem !== undefined || (options.words.length > 0 && !options.has("pid"))) return start(io, shell);
  if (options.value("class") === undefined) io.stdout.write(usual);
  return Promise.resolve(0);
};

export const commands: Commands = { ionice };
