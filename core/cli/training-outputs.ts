/** Recognizes the files that the drill, exam and class export commands write, in each of their formats. */
import { decodeText } from "../base/platform/decode-text.ts";
import { OVERVIEW_FORMATS } from "../contract/classroom/state.ts";
import type { ReportFormat } from "../contract/drills/state.ts";
import { type FileFormat, formatOf } from "./file-format.ts";
import type { OutputKind } from "./output-file.ts";

const TITLE = /^(?:# |<!doctype html>[^]{0,300}?<title>)([^\r\n<]*)/;
const DRILL_RESULT = /\bResult\b.{0,20}passed, \d+ of 100 points/;
const EXAM_RESULT = /(Passed|Not passed): \d+% \(pass mark: /;

const REPORT_FORMATS: readonly ReportFormat[] = ["markdown", "html", "json"];

/** The format of a debrief, or of an exam's report. */
export const reportFormatOf = (file: string): ReportFormat => formatOf(file, REPORT_FORMATS) ?? "markdown";

export const DEBRIEF = textOutput("the report", "a drill's debrief", REPORT_FORMATS, (text, json) =>
  TITLE.test(text)
    ? DRILL_RESULT.test(text) && !isExamPage(text)
    : hasFields(json, "drill", "seed", "passed", "checks"),
);

export const EXAM_REPORT = textOutput(
  "the report",
  "an exam's report",
  REPORT_FORMATS,
  (text, json) => isExamPage(text) || hasFields(json, "code", "tasks", "passMark"),
);

export const OVERVIEW = textOutput(
  "the overview",
  "an overview",
  OVERVIEW_FORMATS,
  (text, json) =>
    TITLE.exec(text)?.[1] === "Drills: an overview" ||
    text.startsWith("learner,drill,attempts,") ||
    (Array.isArray(json) && json.every(isResults)),
);

export const RESULTS = textOutput("the results", "a file of results", ["json"], (_, json) => isResults(json));

function textOutput(
  name: string,
  description: string,
  formats: readonly FileFormat[],
  test: (text: string, json: unknown) => boolean,
): OutputKind {
  return {
    name,
    description,
    formats,
    recognizes(head) {
      const text = decodeText(head);
      return test(text, jsonOf(text));
    },
  };
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isExamPage(text: string): boolean {
  return TITLE.exec(text)?.[1]?.startsWith("Exam ") === true && EXAM_RESULT.test(text);
}

function isResults(json: unknown): boolean {
  return hasFields(json, "version", "learner", "attempts");
}

function hasFields(json: unknown, ...names: string[]): boolean {
  return typeof json === "object" && json !== null && names.every((name) => name in json);
}
