/** The commands of a lab's terminals. */
import * as v from "valibot";
import { integer, textUpTo } from "../../base/schema/fields.ts";
import { type CommandTable, noReply, READS_LAB, replyOf } from "../command-entry.ts";
import { hostName, identifier, onId } from "../fields.ts";
import { INPUT_CHARS_MAX } from "./input.ts";
import type { TypingResult } from "./state.ts";

const size = { columns: integer(2, 1000), rows: integer(1, 1000) };
/** A window keeps its terminals attached while it shows the past. */
const ATTACHES = { ...READS_LAB, inRewind: "live" } as const;

export const terminalCommands = {
  "terminal.open": { ...ATTACHES, args: v.object({ host: hostName, ...size }), reply: replyOf<{ id: string }>() },
  /**
   * Reattaches to an open terminal after a reload or reconnect. Returns its latest output, up to TERMINAL_REPLAY_BYTES.
   */
  "terminal.attach": { ...ATTACHES, args: v.object({ id: identifier, ...size }), reply: replyOf<{ replay: string }>() },
  "terminal.input": {
    ...READS_LAB,
    args: v.object({ id: identifier, data: textUpTo(INPUT_CHARS_MAX) }),
    reply: noReply,
  },
  /** Types a line for a button, but only at a prompt of the terminal's own host. An unfinished line is canceled first. */
  "terminal.type": {
    ...READS_LAB,
    args: v.object({
      id: identifier,
      line: textUpTo(INPUT_CHARS_MAX),
      /** "propose" does not press Enter. "await" replies when the command has exited, or after some seconds. */
      mode: v.picklist(["propose", "run", "await"]),
      /** Press Ctrl-C if a command is running. A full-screen program may have unsaved work, and is never interrupted. */
      interrupt: v.boolean(),
    }),
    reply: replyOf<TypingResult>(),
  },
  "terminal.resize": { ...ATTACHES, args: v.object({ id: identifier, ...size }), reply: noReply },
  "terminal.close": { ...READS_LAB, args: onId, reply: noReply },
} satisfies CommandTable;
