/** The open terminals of a lab. */
import * as v from "valibot";
import type { Infer } from "../../base/schema/validate.ts";

export const terminalView = v.object({
  id: v.string(),
  host: v.string(),
});
export type TerminalView = Infer<typeof terminalView>;

/** Why a terminal cannot take a command now. */
export type TerminalUse =
  | { readonly outcome: "running" | "full-screen"; readonly line: string }
  /** The user has logged in to another host with `ssh`. */
  | { readonly outcome: "other-host"; readonly host: string };

/** `code` is present if the command was awaited and has exited. */
export type TypingResult = TerminalUse | { readonly outcome: "typed"; readonly code?: number };

/** How much terminal output the backend keeps for a window that reattaches. */
export const TERMINAL_REPLAY_BYTES = 65_536;
