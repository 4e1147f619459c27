/** quorum-lab exam: the tasks of an exam one after the other, in this terminal. */
import { randomInt } from "node:crypto";
import { userInfo } from "node:os";
import { Exam, saveAttempt } from "../drills/index.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import type { ExamView } from "../contract/exam.ts";
import type { ExamArguments } from "./exam-arguments.ts";
import { progressFile } from "./directories.ts";
import { drillLibrary } from "./libraries.ts";
import { runInteractively, runSolutionScript, reportingErrors, SEEDS, withDrill } from "./run-drill.ts";

/** @returns 0 if the exam is passed */
export function runExam(args: ExamArguments, version: string, signal: AbortSignal): Promise<number> {
  return reportingErrors(async () => {
    const { solution, json } = args;
    if (solution === undefined && process.stdin.isTTY !== true)
      throw new RangeError("an exam needs a terminal; to run one without, use --solution reference");
    const library = drillLibrary(args.library);
    const exam = new Exam(library.readAll().drills, { ...args.wish, seed: args.wish.seed || randomInt(1, SEEDS) });
    const say = (text: string): void => void (json || process.stdout.write(text));
    say(
      `Exam: ${exam.minutes} minutes (seed ${exam.wish.seed}). The clock runs while a task is open. Scores are shown at the end.\n`,
    );
    for (const [at, { name, title, seed }] of exam.tasks.entries()) {
      if (exam.isOver) break;
      const { tasks, leftMs } = exam.view;
      say(
        `\nTask ${at + 1} of ${tasks.length} (weight ${tasks[at]!.weight}%): ${title}. ${Math.ceil(leftMs / 60_000)} minutes left. Preparing the lab.\n`,
      );
      await withDrill({ library, name, seed, version, exam: true }, signal, async (drill) => {
        let endedAt: number | undefined;
        drill.onChange(() => void (drill.isEnding && (endedAt ??= nodeClock.now())));
        const timer = nodeClock.after(exam.begin(name, drill.startedAt), () => {
          say("\r\nTime is up.\r\n");
          // The code below awaits the result, and sees any error.
          drill.finish().catch(() => undefined);
        });
        const report = await (
          solution === undefined
            ? runInteractively(drill, signal)
            : runSolutionScript(drill, { solution, json }, signal)
        ).finally(() => timer.cancel());
        exam.end(endedAt ?? nodeClock.now(), report);
        if (report !== undefined && solution === undefined) saveAttempt(progressFile(), userInfo().username, report);
      });
      if (signal.aborted) return 130;
    }
    process.stdout.write(json ? `${JSON.stringify(exam.view)}\n` : sheet(exam.view));
    return exam.view.result?.passed === true ? 0 : 1;
  });
}

function sheet({ tasks, result, passMark }: ExamView): string {
  const rows = tasks.flatMap(({ title, weight, mark }) => [
    `${String(mark!.points).padStart(3)} of 100, weight ${String(weight).padStart(2)}%  ${title}`,
    ...mark!.missed.map((line) => `      [ ] ${line}`),
  ]);
  return `\n${rows.join("\n")}\n\n${result!.passed ? "Passed" : "Not passed"}: ${result!.points}% (pass mark: ${passMark}%).\n`;
}
