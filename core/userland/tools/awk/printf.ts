/** printf and sprintf. */
import { lengthOf } from "./characters.ts";
import { exponential, fixed, general } from "../text/number-format.ts";
import { textOfBytes } from "./bytes.ts";
import { nameOf, numberOf, type Value } from "./values.ts";

/** One `%...` conversion, or the literal text between two. */
interface Part {
  readonly text: string;
  readonly kind: string;
  readonly flags: string;
  /** a number, "*" or "" */
  readonly width: string;
  readonly precision: string | undefined;
}

const DIRECTIVE = /%([-+ #0']*)(\*|\d*)(?:\.(\*|\d*))?(?:hh|h|ll|l|L|q|j|z|t)?([a-zA-Z%])/g;
/** A cache. It stays small, because formats are literals in programs. */
const known = new Map<string, readonly Part[]>();
const KNOWN_MAX = 200;

function partsOf(format: string): readonly Part[] {
  const before = known.get(format);
  if (before !== undefined) return before;
  const parts: Part[] = [];
  const plain = (text: string): void =>
    void (text !== "" && parts.push({ text, kind: "", flags: "", width: "", precision: undefined }));
  let at = 0;
  for (const found of format.matchAll(DIRECTIVE)) {
    const [text, flags, width, precision, kind] = found as unknown as [
      string,
      string,
      string,
      string | undefined,
      string,
    ];
    plain(format.slice(at, found.index));
    at = found.index + text.length;
    if (kind === "%") plain("%");
    else parts.push({ text, kind, flags, width, precision });
  }
  plain(format.slice(at));
  if (known.size >= KNOWN_MAX) known.clear();
  known.set(format, parts);
  return parts;
}

export class FormatError extends Error {}

/** @param textOf converts a non-string value to a string */
export function formatted(format: string, values: readonly Value[], textOf: (value: Value) => string): string {
  let next = 0;
  const take = (): Value => {
    if (next >= values.length) throw new FormatError(format);
    return values[next++];
  };
  let out = "";
  for (const part of partsOf(format)) {
    if (part.kind === "") {
      out += part.text;
      continue;
    }
    let { flags } = part;
    let width = part.width === "*" ? Math.trunc(numberOf(take())) : Number(part.width);
    if (width < 0) {
      width = -width;
      flags += "-";
    }
    const given =
      part.precision === "*"
        ? Math.trunc(numberOf(take()))
        : part.precision === undefined
          ? -1
          : Number(part.precision);
    const precision = given < 0 ? undefined : given;
    switch (part.kind) {
      case "s":
        out += padded(cut(textOf(take()), precision), width, flags);
        break;
      case "c":
        out += padded(characterOf(take()), width, flags);
        break;
      case "d":
      case "i":
      case "o":
      case "x":
      case "X":
      case "u":
        out += filled(
          integer(numberOf(take()), part.kind, precision, flags),
          width,
          precision === undefined ? flags : flags.replaceAll("0", ""),
        );
        break;
      case "e":
      case "E":
      case "f":
      case "F":
      case "g":
      case "G":
        out += real(numberOf(take()), part.kind, precision ?? 6, width, flags);
        break;
      default:
        out += part.text;
    }
  }
  return out;
}

function cut(text: string, precision: number | undefined): string {
  if (precision === undefined || text.length <= precision) return text;
  return [...text].slice(0, precision).join("");
}

function padded(text: string, width: number, flags: string): string {
  const missing = width - lengthOf(text);
  if (missing <= 0) return text;
  return flags.includes("-") ? text + " ".repeat(missing) : " ".repeat(missing) + text;
}

/** Pads with zeros after the sign if the flags request it. */
function filled(text: string, width: number, flags: string): string {
  if (!flags.includes("0") || flags.includes("-") || text.length >= width) return padded(text, width, flags);
  const sign = /^[-+ ]?(?:0[xX])?/.exec(text)![0];
  return sign + text.slice(sign.length).padStart(width - sign.length, "0");
}

/** A number is a byte, as in mawk; a larger number is a code point, as in gawk. */
function characterOf(value: Value): string {
  if (typeof value === "string") return String.fromCodePoint(...(value === "" ? [] : [value.codePointAt(0)!]));
  const code = Math.trunc(numberOf(value));
  return code >= 0x100 && code <= 0x10ffff ? String.fromCodePoint(code) : textOfBytes(Buffer.of(code & 0xff));
}

function signOf(negative: boolean, flags: string): string {
  return negative ? "-" : flags.includes("+") ? "+" : flags.includes(" ") ? " " : "";
}

function integer(number: number, kind: string, precision: number | undefined, flags: string): string {
  if (!Number.isFinite(number)) return nameOf(number);
  const whole = Math.trunc(number);
  const signed = kind === "d" || kind === "i";
  const size = signed ? Math.abs(whole) : whole;
  const radix = kind === "o" ? 8 : kind === "x" || kind === "X" ? 16 : 10;
  // 64-bit arithmetic, as in C
  const digits =
    Number.isSafeInteger(size) && size >= 0
      ? size.toString(radix)
      : (signed ? BigInt(size) : BigInt.asUintN(64, BigInt(size))).toString(radix);
  const long = precision === 0 && whole === 0 ? "" : digits.padStart(precision ?? 0, "0");
  const prefix =
    !flags.includes("#") || whole === 0 ? "" : radix === 16 ? "0x" : radix === 8 && !long.startsWith("0") ? "0" : "";
  const text = (signed ? signOf(whole < 0, flags) : "") + prefix + long;
  return kind === "X" ? text.toUpperCase() : text;
}

function real(number: number, kind: string, precision: number, width: number, flags: string): string {
  const cased = (text: string): string => (kind < "a" ? text.toUpperCase() : text);
  const sign = signOf(number < 0 || Object.is(number, -0), flags);
  if (!Number.isFinite(number)) return padded(sign + cased(nameOf(Math.abs(number))), width, flags);
  const size = Math.abs(number);
  const form = kind.toLowerCase();
  const text =
    form === "f"
      ? fixed(size, precision)
      : form === "e"
        ? exponential(size, precision)
        : general(size, precision, flags.includes("#"));
  return filled(sign + cased(text), width, flags);
}
