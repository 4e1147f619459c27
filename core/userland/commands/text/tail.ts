/** GNU tail: prints the last lines or bytes of a file, and follows it with -f. */
import type { Commands } from "../command.ts";
import { withUsage } from "../shared/help.ts";
import { type Excerpt, rest, splitAtTail, TAIL_OPTIONS, headOrTailCommand } from "./head-tail.ts";

const tailOf = (excerpt: Excerpt, sign: string): Promise<void> =>
  sign === "+" ? rest(excerpt) : splitAtTail(excerpt, "end");

export const commands: Commands = {
  tail: withUsage("tail [OPTION]... [FILE]...", TAIL_OPTIONS, headOrTailCommand("tail", tailOf)),
};
