/**
 * JSON with exact 64-bit integers. In an object, an integer that fits int64 but not a double is a bigint; every other
 * number is a number. JSON.parse would round such an integer and JSON.stringify throws for it, so use these functions
 * to read and write objects.
 */
import { randomUUID } from "node:crypto";

/** Carries an integer through JSON.parse or JSON.stringify as a string. Random, so that no object can contain it. */
const MARK = `int64-${randomUUID()}:`;
const MARKED = new RegExp(`"${MARK}(-?\\d+)"`, "g");
const LONG_INTEGER = /(?:^|[:,[\s])-?\d{16,19}\s*(?:[,\]}]|$)/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|[-\d][-+.\deE]*/g;

/** Beyond int64 it is a float, as in Go. */
export function exactInteger(value: bigint): number | bigint {
  return Number.isSafeInteger(Number(value)) || BigInt.asIntN(64, value) !== value ? Number(value) : value;
}

export const isNumeric = (value: unknown): value is number | bigint =>
  typeof value === "number" || typeof value === "bigint";

/** @throws SyntaxError */
export function jsonValue(text: string): unknown {
  const rounded: unknown = JSON.parse(text);
  if (!LONG_INTEGER.test(text)) return rounded;
  const marked = text.replace(STRING_OR_NUMBER, (token) => (/^-?\d{16,19}$/.test(token) ? `"${MARK}${token}"` : token));
  return JSON.parse(marked, (_, value: unknown) =>
    typeof value === "string" && value.startsWith(MARK) ? exactInteger(BigInt(value.slice(MARK.length))) : value,
  );
}

export function jsonText(value: unknown, indent?: string | number): string {
  try {
    // much faster without a replacer, and hardly any object has a bigint
    return JSON.stringify(value, undefined, indent);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    return JSON.stringify(
      value,
      (_, one: unknown) => (typeof one === "bigint" ? `${MARK}${one}` : one),
      indent,
    ).replace(MARKED, "$1");
  }
}
