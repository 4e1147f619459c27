/** pkill: signals the processes that match a pattern. */
import type { Commands } from "../command.ts";
import { CRITERIA, matching, killCommand } from "./process-matching.ts";

export const commands: Commands = { pkill: killCommand("pkill", `${CRITERIA} e,echo`, matching) };
