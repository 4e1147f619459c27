/** The public interface of the drills module, used by the CLI, the UI backend and tests. */
export { Exam } from "./exam/exam.ts";
export { type Drill, DrillFormatError, SOLUTION_NAME } from "./format/drill.ts";
export { DrillLibrary } from "./format/library.ts";
export { best, saveAttempt, ProgressError, readProgress } from "./progress.ts";
export { toHtml, toMarkdown } from "./run/debrief.ts";
export { taskText } from "./run/drill-program.ts";
export { DrillRun, type DrillRunOptions, DrillSetupError, solutionOf } from "./run/drill-run.ts";
export type { Report } from "./run/report.ts";
