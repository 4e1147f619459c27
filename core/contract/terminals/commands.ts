/** The commands of a lab's terminals. */
import * as v from "valibot";
import { integer, textUpTo } from "../../base/schema/fields.ts";
import { type CommandTable, noReply, READS_LAB, replyOf } from "../command-entry.ts";
import { hostName, identifier, onId } from "../fields.ts";
import { INPUT_CHARS_MAX } from "./input.ts";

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
  "terminal.resize": { ...ATTACHES, args: v.object({ id: identifier, ...size }), reply: noReply },
  "terminal.close": { ...READS_LAB, args: onId, reply: noReply },
} satisfies CommandTable;
