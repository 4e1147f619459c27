/** Adapts one of the lab's programs (`ShellWorld.programs`) to a shell command. */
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
