/** Splits text into fields, according to FS or the third argument of `split`. */
import { afterCharacter } from "./characters.ts";
import type { Pattern, PatternStore } from "./pattern.ts";

export type Splitter = (text: string) => string[];

/** Splits on runs of blanks and newlines, ignoring leading and trailing ones. */
function words(text: string): string[] {
  const fields: string[] = [];
  const { length } = text;
  let start = -1;
  for (let at = 0; at < length; at++) {
    const code = text.charCodeAt(at);
    if (code === 0x20 || code === 0x09 || code === 0x0a) {
      if (start >= 0) fields.push(text.slice(start, at));
      start = -1;
    } else if (start < 0) start = at;
  }
  if (start >= 0) fields.push(text.slice(start));
  return fields;
}

function byPattern(pattern: Pattern): Splitter {
  return (text) => {
    if (text === "") return [];
    const fields: string[] = [];
    let from = 0;
    for (let start = pattern.find(text, 0); start >= 0 && start < text.length;) {
      const { end } = pattern;
      // an empty match does not separate fields
      if (end > start) {
        fields.push(text.slice(from, start));
        from = end;
      }
      start = pattern.find(text, end > start ? end : afterCharacter(text, start));
    }
    fields.push(text.slice(from));
    return fields;
  };
}

const lines: Splitter = (text) => (text === "" ? [] : text.split("\n"));

/** @param paragraphs in paragraph mode, newlines separate fields in addition to a single-character separator */
export function splitterOf(separator: string, patterns: PatternStore, paragraphs: boolean): Splitter {
  if (separator === " ") return words;
  if (separator === "") return (text) => [...text];
  const single = separator.length === 1;
  if (paragraphs && single && separator !== "\n")
    return byPattern(patterns.of(`${separator.replace(/[\\^$.*+?()[{|]/, "\\$&")}|\n`));
  if (separator === "\n") return lines;
  return single ? (text) => (text === "" ? [] : text.split(separator)) : byPattern(patterns.of(separator));
}
