/** The result of a finished exam with a debrief for each task, as Markdown, HTML or JSON. */
import type { DrillLesson, ReportFormat } from "../../contract/drills/state.ts";
import type { DrillSource } from "../format/library.ts";
import { debriefBlocks, type DebriefOptions, duration, lessonBlocks } from "../run/debrief.ts";
import { type Block, documentToHtml, documentToMarkdown, section } from "../run/document.ts";
import type { Report } from "../run/report.ts";
import type { Exam, ExamTask } from "./exam.ts";

export interface TaskDebrief {
  /** Markdown */
  readonly task: string;
  readonly lesson: DrillLesson;
  /** undefined if the task was not started, or could not be graded */
  readonly report: Report | undefined;
}

/** A task that never had a lab shows sample addresses. */
export function taskDebrief(exam: Exam, library: DrillSource, { name, seed }: ExamTask): TaskDebrief {
  const report = exam.reportOf(name);
  const drill = library.read(name, seed);
  const { cause, debrief, steps } = report ?? drill;
  return { task: report?.task ?? drill.task, lesson: { cause, debrief, steps }, report };
}

export function examReport(exam: Exam, library: DrillSource, format: ReportFormat, options?: DebriefOptions): string {
  const { view } = exam;
  const tasks = view.tasks.map((task, at) => ({
    ...task,
    usedMs: exam.usedMsOf(task.name),
    ...taskDebrief(exam, library, exam.tasks[at]!),
  }));
  if (format === "json") return `${JSON.stringify({ ...view, tasks }, null, 1)}\n`;
  const blocks: Block[] = [
    {
      kind: "text",
      text: `${view.result!.passed ? "Passed" : "Not passed"}: ${view.result!.points}% (pass mark: ${view.passMark}%). ${duration(view.minutes * 60_000 - view.leftMs)} of ${view.minutes} min used.`,
    },
    {
      kind: "table",
      head: ["Task", "Weight", "Points"],
      rows: tasks.map(({ title, weight, mark }) => [title, `${weight}%`, `${mark!.points} of 100`]),
    },
    ...tasks.flatMap(({ title, task, mark, lesson, report, usedMs }, at) =>
      section(
        `Task ${at + 1}: ${title}`,
        { kind: "markdown", text: task },
        ...(report === undefined
          ? [{ kind: "text", text: `No points: ${mark!.missed.join(", ")}.` } as const, ...lessonBlocks(lesson)]
          : debriefBlocks(report, { ...options, usedMs })),
      ),
    ),
  ];
  return (format === "html" ? documentToHtml : documentToMarkdown)({ title: `Exam ${view.code}`, blocks });
}

/** The cause and the worked solution of each task that lost points, as Markdown. */
export function missedSolutions(exam: Exam, library: DrillSource): string {
  const blocks = exam.view.tasks.flatMap(({ title, mark }, at) =>
    mark!.points === 100
      ? []
      : section(
          `Task ${at + 1}: ${title}`,
          ...lessonBlocks({ ...taskDebrief(exam, library, exam.tasks[at]!).lesson, debrief: "" }),
        ),
  );
  return blocks.length === 0 ? "" : documentToMarkdown({ title: "Solutions", blocks });
}
