/** The built-in functions that depend only on the values of their arguments. */
import { formatted } from "../dates/format.ts";
import { numberOf, sixDigits, textOf, type Value } from "./values.ts";

const bits =
  (join: (one: bigint, other: bigint) => bigint) =>
  (one: number, other: number): number =>
    Number(BigInt.asUintN(53, join(BigInt(Math.trunc(one)), BigInt(Math.trunc(other)))));

export const CALCULATIONS: Readonly<Record<string, (first: number, second: number) => number>> = {
  atan2: Math.atan2,
  cos: Math.cos,
  sin: Math.sin,
  exp: Math.exp,
  int: Math.trunc,
  log: Math.log,
  sqrt: Math.sqrt,
  and: bits((one, other) => one & other),
  or: bits((one, other) => one | other),
  xor: bits((one, other) => one ^ other),
  lshift: bits((one, other) => one << other),
  rshift: bits((one, other) => one >> other),
  compl: bits((one) => ~one),
};

export const TEXTS: Readonly<Record<string, (text: string) => string>> = {
  tolower: cased((text) => text.toLowerCase()),
  toupper: cased((text) => text.toUpperCase()),
};

/** Converts each character separately, so that "ß" stays one character. */
function cased(change: (text: string) => string): (text: string) => string {
  return (text) => {
    const changed = change(text);
    if (changed.length === text.length) return changed;
    return [...text].map((char) => (change(char).length === char.length ? change(char) : char)).join("");
  };
}

const now = (): number => Math.floor(Date.now() / 1000);

/** Hosts use UTC. */
export const TIMES: Readonly<Record<string, (values: readonly Value[]) => Value>> = {
  systime: now,
  strftime: ([format, seconds]) =>
    formatted(
      format === undefined ? "%a %b %e %H:%M:%S %Z %Y" : textOf(format, sixDigits),
      new Date((seconds === undefined ? now() : numberOf(seconds)) * 1000),
    ),
  mktime: ([text]) => {
    const [year, month, day, hour, minute, second] = textOf(text, sixDigits).split(/\s+/).map(Number);
    const at = Date.UTC(year!, month! - 1, day, hour, minute, second) / 1000;
    return Number.isNaN(at) ? -1 : at;
  },
  // a leading 0 means octal
  strtonum: ([value]) => {
    if (typeof value === "number") return value;
    const text = textOf(value, sixDigits).trim();
    const found = /^([-+]?)(?:0[xX]([\da-fA-F]+)|0([0-7]+)(?![\d.]))/.exec(text);
    if (found === null) return numberOf(value);
    const size = found[2] === undefined ? Number.parseInt(found[3]!, 8) : Number.parseInt(found[2], 16);
    return found[1] === "-" ? -size : size;
  },
};
