/** printf(1). The format is reused until all arguments are consumed. */
import { formatted } from "../tools/dates/format.ts";
import { zoneOf } from "../tools/dates/zones.ts";
import { bytesOf, sizeOf, textOf } from "../tools/text/bytes.ts";
import { exponential, fixed, general } from "../tools/text/number-format.ts";
import { escapesRead } from "./parameter-operators.ts";
import { backslashQuoted } from "./quote.ts";

const CONVERSION =
  /%(?:%|([-+ #0']*)(\*|\d*)(?:\.(\*|-?\d*))?(?:hh|h|ll|l|L|j|z|t)?([a-zA-Z])|([-+ #0']*)(\d*)\(([^)]*)\)T|([\s\S])?)/g;

export interface Printed {
  readonly text: string;
  readonly errors: readonly string[];
}

/** @param zone the value of TZ, for time formats */
export function printed(format: string, args: readonly string[], zone?: string): Printed {
  const errors: string[] = [];
  let text = "";
  let next = 0;
  do {
    const first = next;
    let stopped = false;
    let at = 0;
    for (const match of format.matchAll(CONVERSION)) {
      text += escapesRead(format.slice(at, match.index)).text;
      at = match.index + match[0].length;
      if (match[0] === "%%") {
        text += "%";
        continue;
      }
      const take = (): string | undefined => args[next++];
      const [, flags = "", width = "", precision, letter, timeFlags = "", timeWidth = "", time, strange] = match;
      if (letter === undefined && time === undefined) {
        errors.push(
          strange === undefined ? "`%': missing format character" : `\`${strange}': invalid format character`,
        );
        stopped = true;
        break;
      }
      const wide = width === "*" ? Number(integerOf(take(), errors)) : Number(width);
      const exact =
        precision === undefined ? undefined : precision === "*" ? Number(integerOf(take(), errors)) : Number(precision);
      const value = take();
      const piece =
        time === undefined
          ? one(letter!, flags + (wide < 0 ? "-" : ""), exact, value, errors)
          : { text: timeOf(time, value, zone, errors), number: false };
      text += padded(
        piece.text,
        time === undefined ? flags + (wide < 0 ? "-" : "") : timeFlags,
        Math.abs(time === undefined ? wide : Number(timeWidth)),
        piece.number && (exact === undefined || /[aefg]/i.test(letter!)),
      );
      if (piece.stopped === true) {
        stopped = true;
        break;
      }
    }
    if (stopped) break;
    text += escapesRead(format.slice(at)).text;
    if (next === first) break;
  } while (next < args.length);
  return { text, errors };
}

function padded(text: string, flags: string, width: number, zeros: boolean): string {
  // bash counts bytes here
  const length = sizeOf(text);
  if (length >= width) return text;
  if (flags.includes("-")) return text + " ".repeat(width - length);
  if (!zeros || !flags.includes("0")) return " ".repeat(width - length) + text;
  const sign = /^(?:[-+ ]|0[xX])/.exec(text)?.[0] ?? "";
  return sign + "0".repeat(width - length) + text.slice(sign.length);
}

interface Piece {
  readonly text: string;
  readonly number: boolean;
  readonly stopped?: boolean;
}

function one(
  letter: string,
  flags: string,
  precision: number | undefined,
  value: string | undefined,
  errors: string[],
): Piece {
  const cut = (text: string): string =>
    precision === undefined || precision < 0 ? text : textOf(bytesOf(text).subarray(0, precision));
  switch (letter) {
    case "s":
      return { text: cut(value ?? ""), number: false };
    case "b": {
      const read = escapesRead(value ?? "", "argument");
      return { text: cut(read.text), number: false, stopped: read.stopped };
    }
    case "q":
      return { text: backslashQuoted(value ?? ""), number: false };
    case "c":
      return { text: [...(value ?? "")][0] ?? "", number: false };
    case "d":
    case "i":
    case "u":
    case "o":
    case "x":
    case "X":
      return { text: whole(letter, flags, precision, integerOf(value, errors)), number: true };
    case "e":
    case "E":
    case "f":
    case "F":
    case "g":
    case "G":
    case "a":
    case "A":
      return { text: real(letter, flags, precision, numberOf(value, errors)), number: true };
    default:
      errors.push(`\`${letter}': invalid format character`);
      return { text: "", number: false, stopped: true };
  }
}

function integerOf(value: string | undefined, errors: string[]): bigint {
  const text = (value ?? "").trimStart();
  if (text === "") return 0n;
  // 'a means the character's code
  if (/^['"]/.test(text)) return BigInt(text.codePointAt(1) ?? 0);
  const [all, sign = "", digits = ""] = /^([-+]?)(0[xX][0-9a-fA-F]+|\d+)/.exec(text) ?? ["", "", "0"];
  if (all.length < text.length)
    errors.push(`${value}: invalid ${/^0\d/.test(text) && /[89]/.test(text) ? "octal " : ""}number`);
  const octal = /^0\d/.test(digits);
  const number = octal ? BigInt(`0o${/^[0-7]+/.exec(digits)![0]}`) : BigInt(digits);
  if (octal && /[89]/.test(digits) && all.length === text.length) errors.push(`${value}: invalid octal number`);
  return sign === "-" ? -number : number;
}

function numberOf(value: string | undefined, errors: string[]): number {
  const text = (value ?? "").trim();
  if (text === "") return 0;
  if (/^['"]/.test(text)) return text.codePointAt(1) ?? 0;
  const found =
    /^[-+]?(?:0[xX][0-9a-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|inf(?:inity)?|nan)/i.exec(text)?.[0] ?? "";
  if (found.length < text.length) errors.push(`${value}: invalid number`);
  if (/inf/i.test(found)) return found.startsWith("-") ? -Infinity : Infinity;
  return found === "" ? 0 : Number(found);
}

function whole(letter: string, flags: string, precision: number | undefined, value: bigint): string {
  const base = letter === "o" ? 8 : letter === "x" || letter === "X" ? 16 : 10;
  const signed = letter === "d" || letter === "i";
  const shown = signed ? (value < 0n ? -value : value) : BigInt.asUintN(64, value);
  let digits = precision === 0 && value === 0n ? "" : shown.toString(base).padStart(precision ?? 0, "0");
  if (flags.includes("#") && value !== 0n) digits = base === 16 ? `0x${digits}` : base === 8 ? `0${digits}` : digits;
  const sign = !signed ? "" : value < 0n ? "-" : flags.includes("+") ? "+" : flags.includes(" ") ? " " : "";
  return letter === "X" ? digits.toUpperCase() : sign + digits;
}

function real(letter: string, flags: string, precision: number | undefined, value: number): string {
  const sign = value < 0 || Object.is(value, -0) ? "-" : flags.includes("+") ? "+" : flags.includes(" ") ? " " : "";
  const size = Math.abs(value);
  const places = precision ?? 6;
  let text: string;
  if (!Number.isFinite(value)) text = Number.isNaN(value) ? "nan" : "inf";
  else if (/f/i.test(letter)) text = fixed(size, places);
  else if (/e/i.test(letter)) text = exponential(size, places);
  else if (/a/i.test(letter)) text = `0x${size.toString(16)}p+0`;
  else text = general(size, places, flags.includes("#"));
  return sign + (/[A-Z]/.test(letter) ? text.toUpperCase() : text);
}

function timeOf(format: string, value: string | undefined, zone: string | undefined, errors: string[]): string {
  const seconds =
    value === undefined || value === "-1" || value === "-2" ? Date.now() / 1000 : Number(integerOf(value, errors));
  return formatted(format === "" ? "%H:%M:%S" : format, new Date(seconds * 1000), zoneOf(zone));
}
