/** vi's motions, as pure functions of a text, a position and a count. */
import type { Position, Text } from "./text.ts";

export interface Motion {
  readonly to: Position;
  /** whether an operator covers whole lines, includes the end character, or stops before it */
  readonly kind: "lines" | "inclusive" | "exclusive";
}

/** The last character search within a line, for ; and , */
export interface LineSearch {
  readonly key: "f" | "F" | "t" | "T";
  readonly letter: string;
}

const lineStart = (text: string): number => /^\s*/.exec(text)![0].length;
const classOf = (letter: string, big: boolean): number =>
  letter === "" || /\s/.test(letter) ? 0 : big || /[\p{L}\p{N}_]/u.test(letter) ? 1 : 2;

function wordForward(text: Text, from: Position, big: boolean): Position {
  let { line, column } = from;
  const kind = classOf(text.line(line)[column] ?? "", big);
  if (kind !== 0) while (column < text.line(line).length && classOf(text.line(line)[column]!, big) === kind) column++;
  for (;;) {
    const row = text.line(line);
    while (column < row.length && classOf(row[column]!, big) === 0) column++;
    if (column < row.length || line >= text.lines.length - 1) return { line, column };
    line++;
    column = 0;
    if (text.line(line) === "") return { line, column };
  }
}

function wordBack(text: Text, from: Position, big: boolean): Position {
  let { line, column } = from;
  for (;;) {
    const row = text.line(line);
    while (column > 0 && classOf(row[column - 1]!, big) === 0) column--;
    if (column > 0) break;
    if (line === 0 || (row === "" && line !== from.line)) return { line, column: 0 };
    line--;
    column = text.line(line).length;
  }
  const kind = classOf(text.line(line)[column - 1]!, big);
  while (column > 0 && classOf(text.line(line)[column - 1]!, big) === kind) column--;
  return { line, column };
}

function wordEnd(text: Text, from: Position, big: boolean): Position {
  let { line, column } = { ...from, column: from.column + 1 };
  for (;;) {
    const row = text.line(line);
    while (column < row.length && classOf(row[column]!, big) === 0) column++;
    if (column < row.length) break;
    if (line >= text.lines.length - 1) return { line, column: Math.max(0, row.length - 1) };
    line++;
    column = 0;
  }
  const row = text.line(line);
  const kind = classOf(row[column]!, big);
  while (column + 1 < row.length && classOf(row[column + 1]!, big) === kind) column++;
  return { line, column };
}

function repeated(count: number, from: Position, step: (place: Position) => Position): Position {
  let place = from;
  for (let left = count; left > 0; left--) place = step(place);
  return place;
}

const PAIRS: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}" };

/** The bracket that matches the next bracket in the line. */
function bracket(text: Text, from: Position): Position | undefined {
  const at = text
    .line(from.line)
    .slice(from.column)
    .search(/[()[\]{}]/);
  if (at < 0) return undefined;
  const start = { line: from.line, column: from.column + at };
  const own = text.line(start.line)[start.column]!;
  const opens = PAIRS[own] !== undefined;
  const other = opens ? PAIRS[own]! : Object.keys(PAIRS).find((key) => PAIRS[key] === own)!;
  let depth = 0;
  for (let line = start.line; line >= 0 && line < text.lines.length; line += opens ? 1 : -1) {
    const row = text.line(line);
    for (
      let column = line === start.line ? start.column : opens ? 0 : row.length - 1;
      column >= 0 && column < row.length;
      column += opens ? 1 : -1
    ) {
      if (row[column] === own) depth++;
      else if (row[column] === other && --depth === 0) return { line, column };
    }
  }
  return undefined;
}

export function findInLine(text: Text, { key, letter }: LineSearch, count: number): Motion | undefined {
  const { line, column } = text.cursor;
  const row = text.line(line);
  const forward = key === "f" || key === "t";
  let at = column;
  for (let left = count; left > 0; left--) {
    at = forward ? row.indexOf(letter, at + 1) : at === 0 ? -1 : row.lastIndexOf(letter, at - 1);
    if (at < 0) return undefined;
  }
  return {
    to: { line, column: at + (key === "t" ? -1 : key === "T" ? 1 : 0) },
    kind: forward ? "inclusive" : "exclusive",
  };
}

/** The next match after the cursor, wrapping around the end; undefined if there is none. */
export function findPattern(
  text: Text,
  pattern: RegExp,
  forward: boolean,
  from: Position = text.cursor,
): Position | undefined {
  const count = text.lines.length;
  for (let step = 0; step <= count; step++) {
    const line = (((from.line + (forward ? step : -step)) % count) + count) % count;
    const columns = [...text.line(line).matchAll(pattern)].map((match) => match.index);
    const found = forward
      ? columns.find((column) => step > 0 || column > from.column)
      : columns.findLast((column) => step > 0 || column < from.column);
    if (found !== undefined) return { line, column: found };
  }
  return undefined;
}

/** @param count undefined if none was typed @returns undefined if the keys are not a motion, or the motion fails */
export function motionOf(
  text: Text,
  keys: string,
  count: number | undefined,
  window: { readonly first: number; readonly height: number },
): Motion | undefined {
  const { line, column } = text.cursor;
  const times = count ?? 1;
  const last = text.lines.length - 1;
  const lines = (to: number, own = false): Motion => {
    const target = Math.max(0, Math.min(last, to));
    return { to: { line: target, column: own ? column : lineStart(text.line(target)) }, kind: "lines" };
  };
  const within = (to: number, kind: Motion["kind"] = "exclusive"): Motion => ({ to: { line, column: to }, kind });
  switch (keys) {
    case "h":
    case "<Left>":
    case "<BS>":
      return within(repeated(times, text.cursor, (at) => ({ line, column: text.previous(at.column) })).column);
    case "l":
    case "<Right>":
    case " ":
      return within(repeated(times, text.cursor, (at) => ({ line, column: text.next(at.column) })).column);
    case "j":
    case "<Down>":
      return line + times > last ? undefined : lines(line + times, true);
    case "k":
    case "<Up>":
      return line - times < 0 ? undefined : lines(line - times, true);
    case "+":
    case "<CR>":
      return lines(line + times);
    case "-":
      return lines(line - times);
    case "0":
    case "<Home>":
      return within(0);
    case "^":
      return within(lineStart(text.line()));
    case "$":
    case "<End>": {
      const target = Math.min(last, line + times - 1);
      return {
        to: { line: target, column: Math.max(0, text.line(target).length - 1) },
        kind: text.line(target) === "" ? "exclusive" : "inclusive",
      };
    }
    case "w":
    case "W":
      return { to: repeated(times, text.cursor, (at) => wordForward(text, at, keys === "W")), kind: "exclusive" };
    case "b":
    case "B":
      return { to: repeated(times, text.cursor, (at) => wordBack(text, at, keys === "B")), kind: "exclusive" };
    case "e":
    case "E":
      return { to: repeated(times, text.cursor, (at) => wordEnd(text, at, keys === "E")), kind: "inclusive" };
    case "G":
      return lines((count ?? last + 1) - 1);
    case "gg":
      return lines(times - 1);
    case "H":
      return lines(window.first + times - 1);
    case "M":
      return lines(window.first + Math.floor((Math.min(window.height, last + 1 - window.first) - 1) / 2));
    case "L":
      return lines(Math.min(last, window.first + window.height - 1) - times + 1);
    case "{":
    case "}": {
      const step = keys === "}" ? 1 : -1;
      let at = line;
      for (let left = times; left > 0; left--) {
        while (at > 0 === step < 0 && text.line(at) === "" && at !== last) at += step;
        while (at + step >= 0 && at + step <= last && text.line((at += step)) !== "");
      }
      return {
        to: { line: at, column: text.line(at) === "" ? 0 : step > 0 ? text.line(at).length : 0 },
        kind: "exclusive",
      };
    }
    case "%": {
      const to = bracket(text, text.cursor);
      return to === undefined ? undefined : { to, kind: "inclusive" };
    }
    default:
      return undefined;
  }
}

/** Text objects such as `iw`, `i"` and `a(`. The end is exclusive. */
export function objectOf(text: Text, keys: string): { readonly from: Position; readonly to: Position } | undefined {
  const around = keys[0] === "a";
  const row = text.line();
  const { line, column } = text.cursor;
  const name = keys[1] ?? "";
  const range = (from: number, to: number) => ({ from: { line, column: from }, to: { line, column: to } });
  if (name === "w" || name === "W") {
    const kind = classOf(row[column] ?? "", name === "W");
    let from = column;
    let to = column;
    while (from > 0 && classOf(row[from - 1]!, name === "W") === kind) from--;
    while (to < row.length && classOf(row[to]!, name === "W") === kind) to++;
    if (around) while (to < row.length && /\s/.test(row[to]!)) to++;
    return range(from, to);
  }
  if (/["'`]/.test(name)) {
    const quotes = [...row.matchAll(new RegExp(name, "g"))].map((match) => match.index);
    for (let at = 0; at + 1 < quotes.length; at += 2) {
      if (quotes[at + 1]! >= column)
        return around ? range(quotes[at]!, quotes[at + 1]! + 1) : range(quotes[at]! + 1, quotes[at + 1]!);
    }
    return undefined;
  }
  const open = { "(": "(", ")": "(", b: "(", "{": "{", "}": "{", B: "{", "[": "[", "]": "[" }[name];
  if (open === undefined) return undefined;
  for (let at = column; at >= 0; at--) {
    if (row[at] !== open) continue;
    const end = bracket(text, { line, column: at });
    if (end === undefined || end.line < line || (end.line === line && end.column < column)) continue;
    return around
      ? { from: { line, column: at }, to: { ...end, column: end.column + 1 } }
      : { from: { line, column: at + 1 }, to: end };
  }
  return undefined;
}
