/** vi's ex commands: ranges, substitute, global and set. The caller handles commands that read or write files. */
import { patternOf, replacementOf } from "./pattern.ts";
import type { Text } from "./text.ts";

export interface Settings {
  number: boolean;
  expandtab: boolean;
  autoindent: boolean;
  ignorecase: boolean;
  tabstop: number;
  shiftwidth: number;
}

export const defaultSettings = (): Settings => ({
  number: false,
  expandtab: false,
  autoindent: false,
  ignorecase: false,
  tabstop: 8,
  shiftwidth: 8,
});

const SHORT: Readonly<Record<string, keyof Settings>> = {
  nu: "number",
  et: "expandtab",
  ai: "autoindent",
  ic: "ignorecase",
  ts: "tabstop",
  sts: "tabstop",
  softtabstop: "tabstop",
  sw: "shiftwidth",
};
/** Options that are common in a .vimrc but have no effect here. */
const HARMLESS =
  /^(no)?(paste|hlsearch|hls|incsearch|is|list|wrap|ruler|ru|showmode|compatible|cp|syntax|cursorline|cul|cursorcolumn|cuc|relativenumber|rnu|mouse=.*|background=.*|bg=.*|encoding=.*|smartindent|si|smartcase|scs|showcmd|sc)$/;

/** @returns an error message, if any */
export function setOption(settings: Settings, word: string): string | undefined {
  const match = /^(no)?([a-z]+)(?:=(\d+))?$/.exec(word);
  const known = (name: string): keyof Settings | undefined =>
    SHORT[name] ?? (name in settings ? (name as keyof Settings) : undefined);
  const whole = known(match === null ? "" : `${match[1] ?? ""}${match[2]!}`);
  const name = whole ?? known(match?.[2] ?? "");
  if (name === undefined) return HARMLESS.test(word) ? undefined : `E518: Unknown option: ${word}`;
  if (name === "tabstop" || name === "shiftwidth") {
    if (match?.[3] === undefined || Number(match[3]) === 0) return `E487: Argument must be positive: ${word}`;
    settings[name] = Number(match[3]);
  } else settings[name] = whole !== undefined || match?.[1] === undefined;
  return undefined;
}

export interface ExCommand {
  /** zero-based lines, inclusive; undefined if no range was typed */
  readonly range: readonly [number, number] | undefined;
  readonly name: string;
  readonly bang: boolean;
  readonly rest: string;
}

/** @throws Error with vi's message */
export function readEx(
  typed: string,
  text: Text,
  lastPattern: string,
  visual: readonly [number, number] | undefined,
): ExCommand {
  let rest = typed.replace(/^[\s:]+/, "");
  const address = (): number | undefined => {
    const match = /^(\d+|\.|\$|'<|'>|\/(?:\\.|[^/\\])*\/?)?((?:[+-]\d*)*)/.exec(rest)!;
    if (match[0] === "") return undefined;
    rest = rest.slice(match[0].length);
    const base = match[1] ?? ".";
    let line =
      base === "."
        ? text.cursor.line
        : base === "$"
          ? text.lines.length - 1
          : base === "'<"
            ? (visual?.[0] ?? 0)
            : base === "'>"
              ? (visual?.[1] ?? 0)
              : Number(base) - 1;
    if (base.startsWith("/")) {
      const pattern = patternOf(base.slice(1).replace(/\/$/, "") || lastPattern, "");
      line = text.lines.findIndex((row, at) => at > text.cursor.line && pattern.test(row));
      if (line < 0) line = text.lines.findIndex((row) => pattern.test(row));
      if (line < 0) throw new Error(`E486: Pattern not found: ${base.slice(1)}`);
    }
    for (const [, sign, amount] of (match[2] ?? "").matchAll(/([+-])(\d*)/g))
      line += (sign === "+" ? 1 : -1) * Number(amount === "" ? 1 : amount);
    return Math.max(0, line);
  };
  let range: [number, number] | undefined;
  if (rest.startsWith("%")) {
    range = [0, text.lines.length - 1];
    rest = rest.slice(1);
  } else {
    const first = address();
    if (first !== undefined) {
      range = [first, first];
      if (rest.startsWith(",")) {
        rest = rest.slice(1);
        range[1] = address() ?? text.cursor.line;
      }
    }
  }
  if (range !== undefined && Math.max(...range) > text.lines.length - 1 && !/^\s*$/.test(rest))
    throw new Error("E16: Invalid range");
  const match = /^\s*([a-zA-Z]+|[><!&=]|)(!?)\s*(.*)$/s.exec(rest)!;
  // `s/a/b/`, `g/a/d`: the pattern may directly follow the command name
  const [, name = "", bang = "", tail = ""] = match;
  return { range, name, bang: bang === "!", rest: tail };
}

function pieces(text: string): string[] {
  const mark = text[0] ?? "/";
  const parts = [""];
  for (let at = 1; at < text.length; at++) {
    if (text[at] === "\\" && at + 1 < text.length)
      parts[parts.length - 1] += text[++at] === mark ? mark : `\\${text[at]!}`;
    else if (text[at] === mark && parts.length < 3) parts.push("");
    else parts[parts.length - 1] += text[at]!;
  }
  return parts;
}

/** @returns the number of substitutions, and the pattern @throws Error with vi's message */
export function substitute(
  text: Text,
  [first, last]: readonly [number, number],
  rest: string,
  lastPattern: string,
  ignoreCase: boolean,
): { readonly count: number; readonly pattern: string } {
  const [written = "", replacement = "", flags = ""] = pieces(rest);
  const pattern = written === "" ? lastPattern : written;
  const search = patternOf(pattern, `${flags.includes("g") ? "g" : ""}${ignoreCase || flags.includes("i") ? "i" : ""}`);
  const put = replacementOf(replacement);
  let count = 0;
  let cursor = text.cursor.line;
  const lines = text.lines.slice(first, last + 1).flatMap((line, at) => {
    const changed = line.replace(search, (...match: unknown[]) => {
      count++;
      cursor = first + at;
      return put(...match);
    });
    return changed.split("\n");
  });
  if (count === 0) throw new Error(`E486: Pattern not found: ${pattern}`);
  text.replaceLines(first, last - first + 1, lines);
  text.cursor = { line: Math.min(cursor, text.lines.length - 1), column: 0 };
  return { count, pattern };
}

/** `g/pattern/d` and `v/pattern/d`. The only other supported command is s. @throws Error with vi's message */
export function global(
  text: Text,
  [first, last]: readonly [number, number],
  rest: string,
  inverted: boolean,
  ignoreCase: boolean,
): string {
  const [pattern = "", command = "", more = ""] = pieces(rest);
  const search = patternOf(pattern, ignoreCase ? "i" : "");
  const chosen = (line: string, at: number): boolean => at >= first && at <= last && search.test(line) !== inverted;
  if (!text.lines.some(chosen)) throw new Error(`E486: Pattern not found: ${pattern}`);
  if (command === "d" || command === "delete")
    text.replaceLines(
      0,
      text.lines.length,
      text.lines.filter((line, at) => !chosen(line, at)),
    );
  else if (command.startsWith("s")) {
    for (let at = text.lines.length - 1; at >= 0; at--) {
      if (!chosen(text.line(at), at)) continue;
      try {
        substitute(text, [at, at], `${rest.slice(rest.indexOf("/s", 1) + 2)}`, pattern, ignoreCase);
      } catch (error) {
        if (!(error as Error).message.startsWith("E486")) throw error;
      }
    }
  } else throw new Error(`E492: Not an editor command: ${command}${more}`);
  text.cursor = { line: Math.min(text.cursor.line, text.lines.length - 1), column: 0 };
  return pattern;
}
