/** nice, ionice, nohup, stdbuf and setsid: programs that start another one. All of a lab's hosts share one disk, and streams have no buffers to set. */
import { quote } from "../shell/quote.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { Arguments } from "../tools/text/getopt.ts";
import { tellsOfItself, withHelp } from "./help.ts";

/** Options are those in front of the command. */
function starter(
  name: string,
  table: string,
  trouble: number,
  problem: (options: Arguments) => string | undefined,
): ShellCommand {
  return (io, shell) => {
    const options = new Arguments(io.argv, withHelp(table), 1);
    if (tellsOfItself(options, name, table, io)) return Promise.resolve(0);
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
  return priority === undefined || CLASSES.has(priority)
    ? undefined
    : `ionice: unknown scheduling class: '${priority}'\n`;
});

const ionice: ShellCommand = (io, shell) => {
  const options = new Arguments(io.argv, IONICE, 1);
  // of a process that runs it tells what it has, and what it is to have is the machine's own matter
  if (options.problem !== undefined || (options.words.length > 0 && !options.has("pid"))) return start(io, shell);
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

const nohup = starter("nohup", "", 125, ({ words }) =>
  words.length === 0 ? "nohup: missing operand\nTry 'nohup --help' for more information.\n" : undefined,
);

const startNicely = starter("nice", "adjustment,n:", 125, (options) => {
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

export const commands: Commands = { nice, nohup, ionice, stdbuf, setsid };
