/** The `l` command: prints a line with every byte in a visible form. */
import { bytesOf } from "../text/bytes.ts";

const NAMES: Readonly<Record<string, string>> = {
  "\\": "\\\\",
  "\x07": "\\a",
  "\b": "\\b",
  "\f": "\\f",
  "\n": "\\n",
  "\r": "\\r",
  "\t": "\\t",
  "\v": "\\v",
};

/** @param width the column at which to wrap; 0 for no wrapping */
export function visible(text: string, width: number): string {
  let made = "";
  let column = 0;
  for (const byte of bytesOf(text)) {
    const char = String.fromCharCode(byte);
    const shown = NAMES[char] ?? (byte < 0x20 || byte > 0x7e ? `\\${byte.toString(8).padStart(3, "0")}` : char);
    if (width > 0 && column + shown.length > width - 1) {
      made += "\\\n";
      column = 0;
    }
    made += shown;
    column += shown.length;
  }
  return `${made}$`;
}
