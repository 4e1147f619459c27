/** Escapes such as `\n`, `\t` and `\x41`, which GNU sed accepts in any text. */
import { textOf } from "./bytes.ts";

const CONTROLS: Readonly<Record<string, string>> = { a: "\x07", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" };
const NUMBERS: readonly (readonly [number: RegExp, base: number])[] = [
  [/^x([0-9a-fA-F]{1,2})/, 16],
  [/^d(\d{1,3})/, 10],
  [/^o([0-7]{1,3})/, 8],
];

export interface Escaped {
  readonly text: string;
  /** the length of the escape, without the backslash */
  readonly length: number;
}

/** @param rest the text after the backslash @returns undefined if it is not a known escape */
export function readEscape(rest: string): Escaped | undefined {
  const control = CONTROLS[rest[0] ?? ""];
  if (control !== undefined) return { text: control, length: 1 };
  if (rest.startsWith("c") && rest.length > 1)
    return { text: String.fromCharCode(rest[1]!.toUpperCase().charCodeAt(0) ^ 0x40), length: 2 };
  // consecutive bytes may form one character: `\xc2\xa0`
  const bytes: number[] = [];
  let length = -1;
  for (;;) {
    const [, digits, base] = numberAt(rest.slice(length + 1)) ?? [];
    if (digits === undefined) break;
    const byte = Number.parseInt(digits, base) & 0xff;
    if (bytes.length > 0 && byte < 0x80) break;
    bytes.push(byte);
    length += digits.length + 2;
    if (byte < 0x80 || rest[length] !== "\\") break;
  }
  return bytes.length === 0 ? undefined : { text: textOf(Buffer.from(bytes)), length };
}

function numberAt(text: string): readonly [whole: string, digits: string, base: number] | undefined {
  for (const [number, base] of NUMBERS) {
    const found = number.exec(text);
    if (found !== null) return [found[0], found[1]!, base];
  }
  return undefined;
}

/**
 * Replaces only numeric escapes with their characters. In a regular expression, `\\x2a` becomes the repetition
 * operator.
 */
export function withoutNumbers(text: string): string {
  return text.replace(/\\(?:([xdo][0-9a-fA-F]+(?:\\[xdo][0-9a-fA-F]+)*)|[^])/g, (whole, numbers?: string) => {
    const escaped = numbers === undefined ? undefined : readEscape(numbers);
    return escaped === undefined
      ? whole
      : escaped.text.replace("\\", "\\\\") + withoutNumbers(numbers!.slice(escaped.length));
  });
}
