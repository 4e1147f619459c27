/** quorum-lab drill results: lists the stored attempts and exams, or prints the debrief of a result. */
import { plainLine } from "../base/text/plain-line.ts";
import type { ResultSummary } from "../contract/drills/results.ts";
import { examDocument } from "../drills/exam/exam-report.ts";
import { debriefDocument, type DrillLibrary, ResultStore } from "../drills/index.ts";
import { utcMinute } from "../drills/run/debrief.ts";
import type { DrillArguments } from "./arguments.ts";
import { table } from "./backup/table.ts";
import { learnerRecord } from "./libraries.ts";
import { drillRunArguments } from "./suggested-commands.ts";

/** @throws ProgressError, RangeError */
export function showResults(library: DrillLibrary, { names: [id], json, library: directory }: DrillArguments): number {
  const store = new ResultStore(learnerRecord());
  const results = store.list(library);
  if (id === undefined) {
    const text = results.length === 0 ? "You have no attempts or exams yet.\n" : table(results.map(rowOf), [], 2);
    process.stdout.write(json ? `${JSON.stringify(results, null, 1)}\n` : text);
    return 0;
  }
  const summary = results.find((one) => one.id === id);
  if (summary === undefined)
    throw new RangeError(`there is no result with the ID ${plainLine(id)}; quorum-lab drill results lists the IDs`);
  const stored = store.debrief(id);
  if (stored === undefined) {
    process.stdout.write(json ? `${JSON.stringify(summary, null, 1)}\n` : table([rowOf(summary)], [], 2));
    process.stderr.write(
      "No debrief was stored for this result. Quorum Lab 0.6.0 and earlier stored only the score.\n",
    );
    return 0;
  }
  const format = json ? "json" : "markdown";
  const options = { runArguments: (name: string): string => drillRunArguments(name, directory) };
  process.stdout.write(
    stored.kind === "exam"
      ? examDocument(stored.report, format, options)
      : debriefDocument(stored.report, format, options),
  );
  return 0;
}

function rowOf(result: ResultSummary): string[] {
  const what =
    result.kind === "exam"
      ? `exam ${result.code}${result.interrupted ? " (interrupted)" : ""}`
      : `${result.drill} (seed ${result.seed})`;
  const score = result.kind === "exam" ? `${result.points}%` : `${result.points} points`;
  return [result.id, utcMinute(result.at), result.passed ? "passed" : "not passed", score, plainLine(what)];
}
