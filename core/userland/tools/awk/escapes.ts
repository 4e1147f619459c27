/** Backslash escapes in string literals, `-v` and `name=value`. */
import { textOfBytes } from "./bytes.ts";

const SINGLE: Readonly<Record<string, string>> = {
  n: "\n",
  t: "\t",
  r: "\r",
  "\\": "\\",
  '"': '"',
  a: "\x07",
  b: "\b",
  f: "\f",
  v: "\v",
};

/** An unknown escape keeps its backslash, because a pattern in a string may need it. */
export function unescaped(text: string): string {
  if (!text.includes("\\")) return text;
  // consecutive bytes may form one character
  return text.replace(
    /(?:\\[0-7]{1,3})+|\\x[\da-fA-F]{1,2}|\\\n|\\([^])/g,
    (whole: string, single: string | undefined) => {
      if (single !== undefined) return SINGLE[single] ?? whole;
      if (whole === "\\\n") return "";
      if (whole[1] === "x") return textOfBytes(Buffer.of(Number.parseInt(whole.slice(2), 16)));
      return textOfBytes(
        Buffer.from(
          whole
            .slice(1)
            .split("\\")
            .map((octal) => Number.parseInt(octal, 8)),
        ),
      );
    },
  );
}
