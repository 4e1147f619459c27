/** ionice, stdbuf and setsid: programs that start another one. All of a lab's hosts share one disk, and streams have no buffers to set. */
import { quote } from "../language/quote.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { Arguments } from "../../../programs/text/getopt.ts";

/** Options are those in front of the command. */
function starter(name: string, table: string, trouble: number, problem: (options: Arguments) => string | undefined): ShellCommand {
  return (io, shell) => {
    const options = new Arguments(io.argv, table, 1);
    const wrong = options.misuse(name) ?? problem(options);
    if (wrong !== undefined) {
      io.stderr.write(wrong);
      return Promise.resolve(trouble);
    }
    if (options.has("fork")) return shell.runLine(`${options.words.map(quote).join(" ")} &`, io, {});
    return io.spawn?.(options.words, {}) ?? Promise.resolve(127);
  };
}

const IONICE = "class,c: classdata,n: pid,p: ignore,t";
const CLASSES: ReadonlySet<string> = new Set(["0", "1", "2", "3", "none", "realtime", "best-effort", "idle"]);
const usual = "none: prio 0\n";

const start = starter("ionice", IONICE, 1, (options) => {
  const priority = options.value("class");
  return priority === undefined || CLASSES.has(priority) ? undefined : `ionice: unknown scheduling class: '${priority}'\n`;
});

const ionice: ShellCommand = (io, shell) => {
  const options = new Arguments(io.argv, IONICE, 1);
  // of a process that runs it tells what it has, and what it is to have is the machine's own matter
  if (options.words.length > 0 && !options.has("pid")) return start(io, shell);
  if (options.value("class") === undefined) io.stdout.write(usual);
  return Promise.resolve(0);
};

const STDBUF = "input,i: output,o: error,e:";
const usage = "Try 'stdbuf --help' for more information.\n";

const stdbuf = starter("stdbuf", STDBUF, 125, (options) => {
  const modes = ["input", "output", "error"].flatMap((name) => options.values(name));
  if (options.words.length === 0) return `stdbuf: missing operand\n${usage}`;
  if (modes.length === 0) return `stdbuf: you must specify a buffering mode option\n${usage}`;
  if (options.value("input") === "L") return `stdbuf: line buffering stdin is meaningless\n${usage}`;
  const wrong = modes.find((mode) => !/^(L|\d+([KMGT]i?B?)?)$/.test(mode));
  return wrong === undefined ? undefined : `stdbuf: invalid mode ‘${wrong}’\n`;
});

const SETSID = "ctty,c fork,f wait,w";

const setsid = starter("setsid", SETSID, 1, (options) =>
  options.words.length === 0 ? "setsid: no command specified\nTry 'setsid --help' for more information.\n" : undefined,
);

export const commands: Commands = { ionice, stdbuf, setsid };
