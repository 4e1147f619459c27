/** The commands in this directory, by name. The few commands that come from just-bash are in ../just-bash. */
import * as catalog from "./catalog.ts";
import type { Commands, ShellCommand } from "./command.ts";

export const ownCommands: ReadonlyMap<string, ShellCommand> = new Map(
  Object.values<Commands>(catalog).flatMap((commands) => Object.entries(commands)),
);
