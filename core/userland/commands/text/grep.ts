/** grep, egrep, fgrep, pcre2grep and zgrep. The implementation is in tools/grep. */
import { grep, grepAs } from "../../tools/grep/index.ts";
import { zgrep } from "../../tools/grep/zgrep.ts";
import type { Commands } from "../command.ts";

export const commands: Commands = {
  grep,
  egrep: grepAs("extended"),
  fgrep: grepAs("fixed"),
  pcre2grep: grepAs("perl"),
  zgrep,
};
