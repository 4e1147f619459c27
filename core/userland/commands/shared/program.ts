/** A program that the lab brings along, as a command of its hosts. */
import type { ShellCommand } from "../command.ts";

export function program(name: string): ShellCommand {
  return (io, shell) => {
    const run = shell.world.programs[name];
    if (run === undefined) {
      io.stderr.write(`bash: ${name}: command not found\n`);
      return Promise.resolve(127);
    }
    return run(io);
  };
}
