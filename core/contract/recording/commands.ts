/** The commands that read the recording of a lab, or a recording file. */
import * as v from "valibot";
import { type CommandTable, replyOf, servedBy } from "../command-entry.ts";
import { keyBound, noArguments, numberUpTo, wholeNumber } from "../fields.ts";
import { keyCommands } from "../keys/commands.ts";
import type { KeyFacts } from "./keys.ts";
import type { RecordingSpan } from "./state.ts";

const RECORDING = servedBy("recording");
/** wall ms */
const moment = numberUpTo(Number.MAX_SAFE_INTEGER);

export const recordingCommands = {
  /** The extent of the lab's own recording, or of the file if the backend shows one. */
  "recording.span": { ...RECORDING, args: noArguments, reply: replyOf<RecordingSpan>() },
  /** One segment, compressed as in a file (`pack.ts`), base64. Fails with "gone" if it has been dropped. */
  "recording.read": { ...RECORDING, args: v.object({ segment: wholeNumber }), reply: replyOf<{ packed: string }>() },
  /** A query of past keys takes the arguments of the live query, and a time. */
  "recording.keys.list": {
    ...RECORDING,
    args: v.object({ ...keyCommands["keys.list"].args.entries, at: moment }),
    reply: keyCommands["keys.list"].reply,
  },
  "recording.keys.get": {
    ...RECORDING,
    args: v.object({ ...keyCommands["keys.get"].args.entries, at: moment }),
    reply: keyCommands["keys.get"].reply,
  },
  "recording.keys.history": {
    ...RECORDING,
    args: v.object({ ...keyCommands["keys.history"].args.entries, at: moment }),
    reply: keyCommands["keys.history"].reply,
  },
  /**
   * The store's contents during a period, for saving: a batch of keys after `after` (base64; null starts at the first),
   * compressed as a part of a file. `next` is null after the last batch.
   */
  "recording.keys.read": {
    ...RECORDING,
    args: v.object({ from: moment, to: moment, after: v.nullable(keyBound), values: v.boolean() }),
    reply: replyOf<{ packed: string; next: string | null; facts: KeyFacts }>(),
  },
} satisfies CommandTable;
