/** Translates Vim's "magic" patterns and replacements to JavaScript. */
import { boundedExpression } from "../../base/expressions/bounded.ts";

const TURNED = new Set("(){}|+?");

/** @throws SyntaxError if the pattern is invalid */
export function patternOf(text: string, flags: string): RegExp {
  let source = "";
  for (let at = 0; at < text.length; at++) {
    const letter = text[at]!;
    if (letter === "\\") {
      const next = text[++at] ?? "\\";
      if (next === "<" || next === ">") source += "\\b";
      else if (next === "=") source += "?";
      else if (next === "c") flags += flags.includes("i") ? "" : "i";
      else source += TURNED.has(next) ? next : /[\w\\.*^$[\]/]/.test(next) ? `\\${next}` : next;
      // \{1,3} ends with an unescaped brace
      if (next === "{") {
        const end = text.indexOf("}", at);
        source += text.slice(at + 1, end < 0 ? text.length : end).replace(/\\$/, "") + (end < 0 ? "" : "}");
        at = end < 0 ? text.length : end;
      }
    } else source += TURNED.has(letter) ? `\\${letter}` : letter;
  }
  return boundedExpression(source, flags);
}

export function replacementOf(text: string): (...match: unknown[]) => string {
  return (...match) =>
    text.replace(/\\(.)|&/gs, (written, escaped?: string) => {
      if (written === "&") return String(match[0]);
      if (/\d/.test(escaped!)) return String(match[Number(escaped)] ?? "");
      return { n: "\n", r: "\n", t: "\t" }[escaped!] ?? escaped!;
    });
}
