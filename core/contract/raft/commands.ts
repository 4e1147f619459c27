/** The commands of Raft's step mode, and the trace of a request. */
import * as v from "valibot";
import { integer, listUpTo } from "../../base/schema/fields.ts";
import { CHANGES_LAB, type CommandTable, noReply, READS_LAB, replyOf } from "../command-entry.ts";
import { hostNameOrNone, identifier, wholeNumber } from "../fields.ts";
import type { RaftRequestTrace } from "./state.ts";

const HELD_MESSAGES_MAX = 4096;

export const raftCommands = {
  /** Step mode pauses Raft's timers and holds its messages. Turning it off releases all held messages. */
  "step.set": { ...CHANGES_LAB, args: v.object({ on: v.boolean() }), reply: noReply },
  /** Delivers or drops held messages, in the given order. Those that are no longer held are skipped. */
  "step.settle": {
    ...CHANGES_LAB,
    args: v.object({ letters: listUpTo(identifier, HELD_MESSAGES_MAX), fate: v.picklist(["delivered", "dropped"]) }),
    reply: noReply,
  },
  /**
   * Advances Raft's clock by `count` ticks on one host, or on all (host ""). Count 0 advances until the host's timer
   * fires.
   */
  "step.ticks": { ...CHANGES_LAB, args: v.object({ host: hostNameOrNone, count: integer(0, 100) }), reply: noReply },
  /** The trace of the Raft log entry at this index and term; null if it is too old or was not traced. */
  "request.way": {
    ...READS_LAB,
    args: v.object({ index: wholeNumber, term: wholeNumber }),
    reply: replyOf<{ way: RaftRequestTrace | null }>(),
  },
} satisfies CommandTable;
