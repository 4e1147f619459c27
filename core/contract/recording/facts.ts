/** What a recording file says about itself. */
import * as v from "valibot";
import { finite, listUpTo, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { keyFacts } from "./keys.ts";

export const NOTE_CHARS_MAX = 2000;

/**
 * What can be omitted from a file. terminals: input and output, which may include values. keys: key names in entries
 * and held messages, and with them the store's contents. values: the store's values.
 */
const omission = v.picklist(["terminals", "keys", "values"]);
export type Omission = Infer<typeof omission>;

/** The metadata of a recording file. */
export const recordingFacts = v.object({
  /** the lab's name */
  lab: textUpTo(NOTE_CHARS_MAX),
  /** the program that wrote it */
  product: textUpTo(NOTE_CHARS_MAX),
  from: finite,
  to: finite,
  savedAt: finite,
  note: textUpTo(NOTE_CHARS_MAX),
  leftOut: listUpTo(omission, omission.options.length),
  /** the periods for which the file has the store's contents; absent if it has none */
  keys: v.exactOptional(keyFacts),
});
export type RecordingFacts = Infer<typeof recordingFacts>;
