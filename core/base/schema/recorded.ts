/** The schemas from which the recorded state is built. */
import * as v from "valibot";
import { listUpTo } from "./fields.ts";

/** A recording is untrusted, so each of its lists has a limit. These limits are far above what a lab produces. */
export const FEW = 100;
export const MANY = 10_000;

/** A field that is true or absent. */
export const absentOrTrue = v.exactOptional(v.literal(true));

/** A list whose items have unique keys. The UI renders the items by those keys, and would fail on a duplicate. */
export function keyedList<Input, Item>(
  item: v.GenericSchema<Input, Item>,
  most: number,
  keyOf: (item: Item) => string | number,
): v.GenericSchema<Input[], Item[]> {
  return v.pipe(
    listUpTo(item, most),
    v.check((items) => new Set(items.map(keyOf)).size === items.length, "no duplicates"),
  );
}

/** An object with a value for each of a few names, such as the hosts of a lab. */
export function byName<Input, Value>(
  value: v.GenericSchema<Input, Value>,
): v.GenericSchema<Record<string, Input>, Record<string, Value>> {
  return v.pipe(v.record(v.string(), value), v.maxEntries(FEW, `an object of at most ${FEW} fields`));
}
