/** history: prints or clears the shell's command history. */
import type { Commands, ShellCommand } from "../command.ts";

const history: ShellCommand = (io, shell) => {
  if (io.argv[0] === "-c") {
    shell.clearHistory();
    return Promise.resolve(0);
  }
  const all = shell.history();
  const count = io.argv[0] === undefined ? all.length : Number(io.argv[0]);
  if (!Number.isInteger(count) || count < 0) {
    io.stderr.write(`bash: history: ${io.argv[0]}: numeric argument required\n`);
    return Promise.resolve(1);
  }
  const first = Math.max(0, all.length - count);
  io.stdout.write(
    all
      .slice(first)
      .map((line, index) => `${String(first + index + 1).padStart(5)}  ${line}\n`)
      .join(""),
  );
  return Promise.resolve(0);
};

export const commands: Commands = { history };
