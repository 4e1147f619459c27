/** All commands of the shell that are ours, by name. The rest is the shell library's. */
import * as catalogue from "./catalogue.ts";
import type { Commands, ShellCommand } from "./command.ts";

export const ownCommands: ReadonlyMap<string, ShellCommand> = new Map(
  Object.values<Commands>(catalogue).flatMap((commands) => Object.entries(commands)),
);
