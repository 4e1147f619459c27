/** Strings of the stored attempts and exams. */
import { plural } from "../../core/base/text/numbers.ts";
import type { ResultSummary } from "../../core/contract/drills/results.ts";

export const resultsText = {
  title: "Your results",
  attempts: "Your attempts",
  exams: "Your exams",
  none: "No results yet",
  noneHint: "Each drill and each exam that you finish is listed here, with its debrief.",
  loading: "Loading the result...",
  failed: "Could not load your results.",
  back: "Back",
  name: (result: ResultSummary) => (result.kind === "exam" ? `Exam ${result.code}` : result.title),
  score: ({ kind, passed, points }: ResultSummary) =>
    `${passed ? "Passed" : "Not passed"}: ${kind === "exam" ? `${points}%` : plural(points, "point")}`,
  interrupted: "interrupted",
  notStored: "No debrief was stored for this result. Quorum Lab 0.6.0 and earlier stored only what you see here.",
  unreadable: (problem: string) => `The debrief cannot be read: ${problem}`,
  facts: {
    seed: "Seed",
    time: "Time",
    hints: "Hints, including a revealed cause",
    dangers: "Dangerous actions",
    lost: "Lost writes",
    outage: "Longest outage",
    failed: "Checks that did not pass",
    none: "none",
    notMeasured: "not measured",
  },
} as const;
