/** gawk's sort orders: `asort`, `asorti` and `PROCINFO["sorted_in"]`. */
import { compareNumbers, numberOf, type Table, type Value } from "./values.ts";

type Entry = readonly [key: string, value: Value];
type Text = (value: Value) => string;

const byText = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);

/** Numbers sort before strings. */
function byType(one: Value, other: Value, textOf: Text): number {
  const [text, otherText] = [typeof one === "string", typeof other === "string"];
  if (text !== otherText) return text ? 1 : -1;
  return text ? byText(textOf(one), textOf(other)) : compareNumbers(numberOf(one), numberOf(other));
}

const ORDERS: Readonly<Record<string, (one: Entry, other: Entry, textOf: Text) => number>> = {
  "@ind_str": ([one], [other]) => byText(one, other),
  "@ind_num": ([one], [other]) => compareNumbers(numberOf(one), numberOf(other)) || byText(one, other),
  "@val_str": ([, one], [, other], textOf) => byText(textOf(one), textOf(other)),
  "@val_num": ([, one], [, other]) => compareNumbers(numberOf(one), numberOf(other)),
  "@val_type": ([, one], [, other], textOf) => byType(one, other, textOf),
};

/** @param how such as "@val_num_desc"; an unknown value means insertion order */
export function entriesOf(table: Table, how: string, textOf: Text): readonly Entry[] {
  const entries = [...table];
  const order = ORDERS[how.replace(/_(asc|desc)$/, "")];
  if (order === undefined) return entries;
  const turn = how.endsWith("_desc") ? -1 : 1;
  return entries.sort((one, other) => turn * order(one, other, textOf));
}
