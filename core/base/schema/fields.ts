/** The valibot schemas that several formats use. Each message completes the word "expected". */
import * as v from "valibot";

/** `v.number()` also accepts Infinity, which JSON can spell as 1e999. */
export const finite = v.custom<number>(Number.isFinite, "a number");

export function integer(min: number, max: number): v.GenericSchema<number> {
  const expected = `an integer from ${min} to ${max}`;
  return v.pipe(v.number(expected), v.safeInteger(expected), v.minValue(min, expected), v.maxValue(max, expected));
}

export function textUpTo(chars: number): v.GenericSchema<string> {
  return v.pipe(v.string(), v.maxLength(chars, `a string of at most ${chars} characters`));
}

export function matching(pattern: RegExp, expected: string): v.GenericSchema<string> {
  return v.pipe(v.string(expected), v.regex(pattern, expected));
}

export function listUpTo<Input, Item>(
  item: v.GenericSchema<Input, Item>,
  most: number,
): v.GenericSchema<Input[], Item[]> {
  return v.pipe(v.array(item), v.maxLength(most, `a list of at most ${most}`));
}

/** A pattern with a group for each four characters would need stack space for each repetition. */
const isBase64 = (text: string): boolean => text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);

export const base64 = v.pipe(v.string("base64"), v.check(isBase64, "base64"));
