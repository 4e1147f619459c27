/** setsid: runs a command, in the background with -f. */
import type { Commands } from "../command.ts";
import { wrapperCommand } from "./wrapper-command.ts";

const SETSID = "ctty,c fork,f wait,w";

const setsid = wrapperCommand("setsid", SETSID, 1, (options) =>
  options.words.length === 0 ? "setsid: no command specified\nTry 'setsid --help' for more information.\n" : undefined,
);

export const commands: Commands = { setsid };
