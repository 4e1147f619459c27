/** GNU tail: prints the last lines or bytes of a file, and follows it with -f. */
import type { Commands } from "../command.ts";
import { explained } from "../shared/help.ts";
import { type Excerpt, rest, parted, TAIL, ends } from "./head-tail.ts";

const tailOf = (excerpt: Excerpt, sign: string): Promise<void> =>
  sign === "+" ? rest(excerpt) : parted(excerpt, "end");

export const commands: Commands = { tail: explained("tail [OPTION]... [FILE]...", TAIL, ends("tail", tailOf)) };
