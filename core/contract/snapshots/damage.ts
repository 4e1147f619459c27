/** Corruption found in a file, located as precisely as possible. */
import * as v from "valibot";
import { finite } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";

export const damage = v.object({
  /** path on the host */
  file: v.string(),
  /** byte offset; null if the whole file is affected */
  offset: v.nullable(finite),
  /** "" if unknown */
  expected: v.string(),
  found: v.string(),
  /** one plain sentence */
  text: v.string(),
});
export type Damage = Infer<typeof damage>;
