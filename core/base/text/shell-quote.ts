import { plainLine } from "./plain-line.ts";

/** Quotes `text` as a single shell word. */
export function quote(text: string): string {
  return /^[A-Za-z0-9_@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** Like `quote`, but with control characters as escapes in bash's `$'...'`, so that the word can be shown on one line. */
export function visibleWord(text: string): string {
  if (plainLine(text) === text) return quote(text);
  const escapes = (character: string): string =>
    [...new TextEncoder().encode(character)].map((byte) => `\\x${byte.toString(16).padStart(2, "0")}`).join("");
  return `$'${text.replace(/[\\']/g, "\\$&").replace(/[^ -~]/gu, (one) => (plainLine(one) === one ? one : escapes(one)))}'`;
}

const ESCAPES: Readonly<Record<string, string>> = {
  "\n": "\\n",
  "\t": "\\t",
  "\r": "\\r",
  "\x07": "\\a",
  "\b": "\\b",
  "\f": "\\f",
  "\v": "\\v",
  "\x1b": "\\E",
};

/** Quotes unprintable text as bash prints it: `$'a\nb'`. */
export function ansiQuoted(text: string): string {
  const inner = text.replace(
    /[\\'\x00-\x1f\x7f]/g,
    (char) =>
      ESCAPES[char] ??
      (char === "\\" || char === "'" ? `\\${char}` : `\\${char.charCodeAt(0).toString(8).padStart(3, "0")}`),
  );
  return `$'${inner}'`;
}
