/** GNU head: prints the first lines or bytes of a file. */
import type { Commands } from "../command.ts";
import { withUsage } from "../shared/help.ts";
import { headOf, HEAD_OPTIONS, headOrTailCommand } from "./head-tail.ts";

export const commands: Commands = {
  head: withUsage("head [OPTION]... [FILE]...", HEAD_OPTIONS, headOrTailCommand("head", headOf)),
};
