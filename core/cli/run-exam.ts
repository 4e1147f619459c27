/** quorum-lab exam: draws an exam, runs it in this terminal, and prints its result. */
import { randomInt } from "node:crypto";
import { createExam, examSeedOf } from "../drills/exam/draw.ts";
import { examDocument, examReportOf, missedSolutions } from "../drills/exam/exam-report.ts";
import { type Exam, type Report, ResultStore } from "../drills/index.ts";
import type { ExamArguments } from "./exam-arguments.ts";
import { ExamRecord } from "./exam-record.ts";
import { ExamTasks } from "./exam-tasks.ts";
import { ExamTerminal } from "./exam-terminal.ts";
import { Keyboard } from "./keyboard.ts";
import { drillLibrary, learnerRecord } from "./libraries.ts";
import { checkOutputFile, writeOutputFile } from "./output-file.ts";
import { reportingErrors, SEEDS } from "./run-drill.ts";
import { drillRunArguments } from "./suggested-commands.ts";
import { EXAM_REPORT, reportFormatOf } from "./training-outputs.ts";
import { tryWriting } from "./try-writing.ts";

/** @returns 0 if the exam is passed; 130 if it was ended early */
export function runExam(args: ExamArguments, version: string, signal: AbortSignal): Promise<number> {
  return reportingErrors(async () => {
    const { solution, json } = args;
    if (solution === undefined && process.stdin.isTTY !== true)
      throw new RangeError("an exam needs a terminal; to run one without, use --solution reference");
    const keyboard = solution === undefined ? new Keyboard() : undefined;
    const library = drillLibrary(args.library);
    if (args.report !== undefined) checkOutputFile(args.report, EXAM_REPORT, RangeError);
    const exam = createExam(library, { ...args.wish, seed: args.wish.seed || examSeedOf(randomInt(1, SEEDS)) });
    const record = solution === undefined ? new ExamRecord(new ResultStore(learnerRecord()), exam, library) : undefined;
    const terminal = new ExamTerminal(keyboard, json, signal);
    terminal.say(
      `Exam: ${exam.minutes} minutes (seed ${exam.settings.seed}, code ${exam.code}). The clock runs while a task is open. Scores are shown at the end.\n`,
    );
    const onProgress = (graded?: Report): void => record?.update(graded);
    const tasks = new ExamTasks({ exam, library, version, terminal, solution, json, signal, onProgress });
    let isSaved = true;
    let isInterrupted = true;
    try {
      await tasks.run();
      isInterrupted = signal.aborted;
    } finally {
      if (record !== undefined) isSaved = record.finish(isInterrupted);
    }
    if (signal.aborted) return 130;
    const report = examReportOf(exam, library);
    terminal.say(`\n${missedSolutions(report)}`.trimEnd());
    process.stdout.write(json ? `${JSON.stringify(exam.view)}\n` : `\n${sheet(exam)}`);
    const runArguments = (name: string): string => drillRunArguments(name, args.library);
    const isReported =
      args.report === undefined ||
      tryWriting(args.report, (file) =>
        writeOutputFile(file, examDocument(report, reportFormatOf(file), { runArguments })),
      );
    if (tasks.isInterrupted) return 130;
    return exam.view.result?.passed === true && isReported && isSaved ? 0 : 1;
  });
}

function sheet({ view: { tasks, result, passMark } }: Exam): string {
  const rows = tasks.flatMap(({ title, weight, mark }) => [
    `${String(mark!.points).padStart(3)} of 100, weight ${String(weight).padStart(2)}%  ${title}`,
    ...mark!.missed.map((line) => `      [ ] ${line}`),
  ]);
  return `\n${rows.join("\n")}\n\n${result!.passed ? "Passed" : "Not passed"}: ${result!.points}% (pass mark: ${passMark}%).\n`;
}
