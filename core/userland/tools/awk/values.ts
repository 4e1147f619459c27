/** awk values, and their conversion to numbers, strings and booleans. */
import { general } from "../text/number-format.ts";

/** Input that looks like a number. It compares as a number, and prints unchanged. */
class NumericText {
  constructor(
    readonly text: string,
    readonly number: number,
  ) {}
}

/** Undefined is the uninitialized value, which is both 0 and "". */
export type Value = number | string | NumericText | undefined;
export type Table = Map<string, Value>;

const NUMERIC = /^[ \t\n\r\f\v]*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?[ \t\n\r\f\v]*$/;

/** A value that was read: from a record, an operand or the environment. */
export function inputValue(text: string): Value {
  // fast path: nearly all words start with a letter
  return text.length === 0 || text.charCodeAt(0) > 0x39 || !NUMERIC.test(text)
    ? text
    : new NumericText(text, numberOfText(text));
}

/** The number at the beginning of a text, or 0. */
export function numberOfText(text: string): number {
  const { length } = text;
  if (length > 0 && length < 16) {
    let number = 0;
    let at = 0;
    for (; at < length; at++) {
      const digit = text.charCodeAt(at) - 0x30;
      if (digit < 0 || digit > 9) break;
      number = number * 10 + digit;
    }
    if (at === length) return number;
  }
  const number = Number.parseFloat(text);
  if (Number.isFinite(number)) return number;
  // "Infinity" is text, but 1e999 is a number
  return Number.isNaN(number) || text.includes("I") ? 0 : number;
}

export function numberOf(value: Value): number {
  if (typeof value === "number") return value;
  if (typeof value === "string") return numberOfText(value);
  return value === undefined ? 0 : value.number;
}

/** @param format CONVFMT or OFMT, for non-integers */
export function textOf(value: Value, format: (number: number) => string): string {
  if (typeof value === "string") return value;
  if (typeof value === "number") return Number.isSafeInteger(value) ? String(value) : textOfFraction(value, format);
  return value === undefined ? "" : value.text;
}

function textOfFraction(value: number, format: (number: number) => string): string {
  // 2^53 itself is still exact
  if (Math.abs(value) === 2 ** 53) return String(value);
  return Number.isFinite(value) ? format(value) : nameOf(value);
}

/** Formats infinity and NaN as C does. */
export function nameOf(value: number): string {
  return Number.isNaN(value) ? "nan" : value < 0 ? "-inf" : "inf";
}

export const sixDigits = (number: number): string => general(number, 6, false);

export function truthOf(value: Value): boolean {
  if (typeof value === "number") return value !== 0;
  if (typeof value === "string") return value !== "";
  return value !== undefined && value.number !== 0;
}

/** Returns a negative number, zero or a positive number. If either value is a string, both compare as strings. */
export function compare(left: Value, right: Value, format: (number: number) => string): number {
  if (typeof left !== "string" && typeof right !== "string") return compareNumbers(numberOf(left), numberOf(right));
  const one = textOf(left, format);
  const other = textOf(right, format);
  return one < other ? -1 : one > other ? 1 : 0;
}

/** Returns NaN if either is NaN, so that only `!=` is true. */
export function compareNumbers(left: number, right: number): number {
  return left < right ? -1 : left > right ? 1 : left === right ? 0 : Number.NaN;
}
