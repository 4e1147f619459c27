/**
 * Splits a lesson's Markdown into sections, code blocks and choices, and keeps track of line numbers. It goes by lines,
 * as the released formats did. A CommonMark parser would divide some stored lessons differently, for example at an
 * underlined heading or an indented fence.
 */
import type { LessonChoice, LessonQuestion } from "../../contract/lessons/state.ts";
import type { Report } from "./lesson.ts";

export interface Line {
  readonly number: number;
  readonly text: string;
  /** The info string of the code block that the line is part of, fences included; undefined outside of one. */
  readonly block: string | undefined;
}

export interface Section {
  readonly title: string;
  readonly line: number;
  readonly lines: readonly Line[];
}

export function linesOf(text: string, firstNumber: number, report: Report): Line[] {
  let open: { readonly fence: string; readonly info: string; readonly number: number } | undefined;
  const lines = text.split("\n").map((line, index): Line => {
    const number = firstNumber + index;
    const [, fence, info = ""] = /^(`{3,}|~{3,})([^`]*)$/.exec(line) ?? [];
    const closes = open !== undefined && fence?.startsWith(open.fence) === true && info.trim() === "";
    if (open === undefined && fence !== undefined) open = { fence, info: info.trim(), number };
    const block = open?.info;
    if (closes) open = undefined;
    return { number, text: line, block };
  });
  if (open !== undefined) report(open.number, "this code block is not closed");
  return lines;
}

export function textOf(lines: readonly Line[]): string {
  return lines
    .map(({ text }) => text)
    .join("\n")
    .trim();
}

/** @param marks "##" or "###" @returns the sections, and the lines before the first */
export function sectionsOf(lines: readonly Line[], marks: string): { preamble: Line[]; sections: Section[] } {
  const preamble: Line[] = [];
  const sections: Section[] = [];
  let current = preamble;
  for (const line of lines) {
    if (line.block === undefined && line.text.startsWith(`${marks} `)) {
      current = [];
      sections.push({ title: line.text.slice(marks.length).trim(), line: line.number, lines: current });
    } else current.push(line);
  }
  return { preamble, sections };
}

/**
 * Reads a text and the task list after it. `[x]` marks the correct choice, and `>` lines below a choice explain it.
 * @param explained whether every wrong choice must have an explanation
 */
export function readQuestion({ line, lines }: Section, explained: boolean, report: Report): LessonQuestion {
  const preamble: Line[] = [];
  const items: { line: number; correct: boolean; text: string; explanation: string[] }[] = [];
  for (const one of lines) {
    const [, mark, text] = (one.block === undefined ? /^[-*] \[([ xX])\] +(\S.*)$/.exec(one.text) : null) ?? [];
    const item = items.at(-1);
    if (text !== undefined) items.push({ line: one.number, correct: mark !== " ", text: text.trim(), explanation: [] });
    else if (item === undefined) preamble.push(one);
    else if (/^\s*>/.test(one.text)) item.explanation.push(one.text.replace(/^\s*> ?/, ""));
    else if (/^\s+\S/.test(one.text) && item.explanation.length === 0) item.text += ` ${one.text.trim()}`;
    else if (one.text.trim() !== "") report(one.number, "expected a choice (- [ ] ...) or its explanation (> ...)");
  }
  if (items.length < 2) report(line, "needs at least two choices: - [ ] a wrong one, - [x] the correct one");
  else if (items.filter(({ correct }) => correct).length !== 1)
    report(line, "exactly one choice must be marked as correct: - [x] ...");
  const choices = items.map(({ line: at, correct, text, explanation }): LessonChoice => {
    if (explained && !correct && explanation.length === 0)
      report(at, "a wrong answer needs an explanation, on the next line after >");
    return { text, correct, explanation: explanation.join("\n").trim() };
  });
  return { text: textOf(preamble), choices };
}
