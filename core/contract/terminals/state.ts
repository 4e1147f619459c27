/** The open terminals of a lab. */
import * as v from "valibot";
import type { Infer } from "../../base/schema/validate.ts";

export const terminalView = v.object({
  id: v.string(),
  host: v.string(),
});
export type TerminalView = Infer<typeof terminalView>;

/** How much terminal output the backend keeps for a window that reattaches. */
export const TERMINAL_REPLAY_BYTES = 65_536;
