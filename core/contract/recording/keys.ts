/** The versions of keys, as a recording stores them. */
import * as v from "valibot";
import { base64, finite, listUpTo } from "../../base/schema/fields.ts";
import { MANY } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";

const keyVersion = v.object({
  /** wall ms when the lab saw it */
  at: finite,
  revision: finite,
  createRevision: finite,
  /** 0 for a deletion */
  version: finite,
  lease: v.string(),
  /** -1 if the value was not read */
  valueBytes: finite,
  /** base64; null if the value was not recorded */
  value: v.nullable(base64),
});
export type KeyVersion = Infer<typeof keyVersion>;

/** Before `until`, a change may be shown up to `ms` late. */
const timeResolution = v.object({
  ms: finite,
  until: finite,
});
export type TimeResolution = Infer<typeof timeResolution>;

/** A period during which key changes were recorded. */
const keySpan = v.object({
  from: finite,
  to: finite,
});
export type KeySpan = Infer<typeof keySpan>;

export const recordedKey = v.object({
  /** base64 */
  key: base64,
  steps: v.pipe(
    listUpTo(keyVersion, MANY),
    v.check(
      (steps) => steps.length > 0 && steps.every(({ at }, index) => at >= (steps[index - 1]?.at ?? at)),
      "at least one, in chronological order",
    ),
  ),
});
export type RecordedKey = Infer<typeof recordedKey>;

export const keyFacts = v.object({
  spans: listUpTo(keySpan, MANY),
  grain: timeResolution,
});
export type KeyFacts = Infer<typeof keyFacts>;
