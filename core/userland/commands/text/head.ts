/** GNU head: prints the first lines or bytes of a file. */
import type { Commands } from "../command.ts";
import { explained } from "../shared/help.ts";
import { headOf, ENDS, ends } from "./head-tail.ts";

export const commands: Commands = { head: explained("head [OPTION]... [FILE]...", ENDS, ends("head", headOf)) };
