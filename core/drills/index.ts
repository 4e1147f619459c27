/** The public interface of the drills module, used by the CLI, the UI backend and tests. */
export { Exam } from "./exam/exam.ts";
export { allChecksOf, type Drill, DrillFormatError, SOLUTION_NAME } from "./format/drill.ts";
export { DrillLibrary } from "./format/library.ts";
export { best, saveAttempt, ProgressError, readProgress } from "./progress.ts";
export { compareSolution } from "./run/compare-solution.ts";
export { toHtml, toMarkdown } from "./run/debrief.ts";
export { taskText } from "./run/drill-program.ts";
export { solutionOf } from "./format/drill.ts";
export { DrillRun } from "./run/drill-run.ts";
export type { DrillRunOptions } from "./run/run-options.ts";
export { DrillSetupError } from "./run/setup.ts";
export { StartGate } from "./run/start-gate.ts";
export type { Report } from "./run/report.ts";
