/** pkill: signals the processes that match a pattern. */
import type { Commands } from "../command.ts";
import { CRITERIA, matching, killer } from "./process-matching.ts";

export const commands: Commands = { pkill: killer("pkill", `${CRITERIA} e,echo`, matching) };
