/** The result of an exam with a debrief for each task: what is stored of it, and its Markdown, HTML and JSON. */
import * as v from "valibot";
import type { Infer } from "../../base/schema/validate.ts";
import type { ReportFormat } from "../../contract/drills/state.ts";
import { DrillFormatError } from "../format/drill.ts";
import type { DrillSource } from "../format/library.ts";
import { debriefBlocks, type DebriefOptions, duration, lessonBlocks } from "../run/debrief.ts";
import { type Block, documentToHtml, documentToMarkdown, section } from "../run/document.ts";
import { lessonEntries, type Report, reportSchema } from "../run/report.ts";
import type { Exam, ExamTask } from "./exam.ts";

const [text, number, flag] = [v.string(), v.number(), v.boolean()];

/** The exam's view when it ended, and each task's debrief. */
export const examReportSchema = v.object({
  seed: number,
  code: text,
  minutes: number,
  leftMs: number,
  runsSince: v.null(),
  closed: flag,
  passMark: number,
  result: v.object({ passed: flag, points: number }),
  interrupted: v.exactOptional(v.literal(true)),
  tasks: v.array(
    v.object({
      name: text,
      title: text,
      minutes: number,
      weight: number,
      state: v.picklist(["new", "started", "grading", "done"]),
      done: flag,
      flagged: flag,
      mark: v.object({ points: number, missed: v.array(text) }),
      usedMs: number,
      /** Markdown */
      task: text,
      lesson: v.object(lessonEntries),
      /** undefined if the task was not submitted, or could not be graded */
      report: v.optional(reportSchema),
    }),
  ),
});
export type ExamReport = Infer<typeof examReportSchema>;

/** @param isInterrupted an exam that is not over is reported as what remains of it if the app is killed now */
export function examReportOf(exam: Exam, library: DrillSource, isInterrupted = !exam.isOver): ExamReport {
  const { view } = exam;
  const tasks = view.tasks.map((own, at) => {
    const report = exam.reportOf(own.name);
    const { task, cause, debrief, steps } = report ?? textsOf(library, exam.tasks[at]!);
    const [mark, usedMs] = [exam.markOf(own.name), exam.usedMsOf(own.name)];
    return { ...own, mark, usedMs, task, lesson: { cause, debrief, steps }, report };
  });
  return {
    ...view,
    runsSince: null,
    closed: true,
    tasks,
    result: exam.result,
    ...(isInterrupted && { interrupted: true }),
  };
}

/** A task that never had a lab shows sample addresses. Its class may have been removed during the exam. */
function textsOf(library: DrillSource, { name, seed }: ExamTask): Pick<Report, "task" | "cause" | "debrief" | "steps"> {
  try {
    return library.read(name, seed);
  } catch (error) {
    if (error instanceof DrillFormatError) return { task: "", cause: "", debrief: "", steps: [] };
    throw error;
  }
}

export function examDocument(exam: ExamReport, format: ReportFormat, options?: DebriefOptions): string {
  if (format === "json") return `${JSON.stringify(exam, null, 1)}\n`;
  const { result, tasks } = exam;
  const blocks: Block[] = [
    {
      kind: "text",
      text: `${result.passed ? "Passed" : "Not passed"}: ${result.points}% (pass mark: ${exam.passMark}%). ${duration(exam.minutes * 60_000 - exam.leftMs)} of ${exam.minutes} min used.${exam.interrupted ? " The exam was interrupted." : ""}`,
    },
    {
      kind: "table",
      head: ["Task", "Weight", "Points"],
      rows: tasks.map(({ title, weight, mark }) => [title, `${weight}%`, `${mark.points} of 100`]),
    },
    ...tasks.flatMap(({ title, task, mark, lesson, report, usedMs }, at) =>
      section(
        `Task ${at + 1}: ${title}`,
        { kind: "markdown", text: task },
        ...(report === undefined
          ? [{ kind: "text", text: `No points: ${mark.missed.join(", ")}.` } as const, ...lessonBlocks(lesson)]
          : debriefBlocks(report, { ...options, usedMs })),
      ),
    ),
  ];
  return (format === "html" ? documentToHtml : documentToMarkdown)({ title: `Exam ${exam.code}`, blocks });
}

/** The cause and the worked solution of each task that lost points, as Markdown. */
export function missedSolutions({ tasks }: ExamReport): string {
  const blocks = tasks.flatMap(({ title, mark, lesson }, at) =>
    mark.points === 100 ? [] : section(`Task ${at + 1}: ${title}`, ...lessonBlocks({ ...lesson, debrief: "" })),
  );
  return blocks.length === 0 ? "" : documentToMarkdown({ title: "Solutions", blocks });
}
