/** Lists, opens and exports the learner's stored results for the UI. None of this needs a lab. */
import { CommandError } from "../../contract/backend.ts";
import type { ResultSummary, StoredResult } from "../../contract/drills/results.ts";
import type { DrillFile, ReportFormat } from "../../contract/drills/state.ts";
import { examDocument, type ExamReport } from "../exam/exam-report.ts";
import type { DrillLibrary } from "../format/library.ts";
import { ProgressError } from "../progress.ts";
import type { ResultStore, StoredDebrief } from "../results/result-store.ts";
import { debriefDocument } from "../run/debrief.ts";
import type { Report } from "../run/report.ts";
import { examDebriefOf, reportOf } from "./views.ts";

const TYPES = { markdown: "text/markdown", html: "text/html", json: "application/json" } as const;
const EXTENSIONS = { markdown: "md", html: "html", json: "json" } as const;

export function attemptFile(report: Report, format: ReportFormat): DrillFile {
  const name = `${report.drill}-seed-${report.seed}.${EXTENSIONS[format]}`;
  return { name, type: TYPES[format], text: debriefDocument(report, format) };
}

export function examFile(report: ExamReport, format: ReportFormat): DrillFile {
  return { name: `exam-${report.code}.${EXTENSIONS[format]}`, type: TYPES[format], text: examDocument(report, format) };
}

export class StoredResults {
  /** @param hiddenIds of the exam in progress and its attempts, whose scores are secret until the exam is over */
  constructor(
    private readonly store: ResultStore,
    private readonly library: DrillLibrary,
    private readonly hiddenIds: () => readonly string[],
  ) {}

  /** @throws ProgressError */
  list(): ResultSummary[] {
    const hidden = this.hiddenIds();
    return this.store.list(this.library).filter(({ id }) => !hidden.includes(id));
  }

  /** A debrief that cannot be read does not hide its summary. @throws CommandError, ProgressError */
  open(id: string): StoredResult {
    const summary = this.find(id);
    let stored: StoredDebrief | undefined;
    try {
      stored = this.store.debrief(id);
    } catch (error) {
      if (!(error instanceof ProgressError)) throw error;
      return { ...summary, details: null, problem: error.message };
    }
    if (summary.kind === "attempt" && stored?.kind === "attempt") {
      const { report } = stored;
      const details = { task: report.task, report: reportOf(report, "") };
      return { ...summary, title: report.title, details, problem: "" };
    }
    if (summary.kind === "exam" && stored?.kind === "exam") {
      const { tasks, ...rest } = stored.report;
      const views = tasks.map(({ usedMs: _usedMs, task: _task, lesson: _lesson, report: _report, ...view }) => view);
      const details = { exam: { ...rest, tasks: views }, debriefs: tasks.map(examDebriefOf) };
      return { ...summary, details, problem: "" };
    }
    return { ...summary, details: null, problem: "" };
  }

  /** @throws CommandError, ProgressError */
  export(id: string, format: ReportFormat): DrillFile {
    const stored = this.store.debrief(this.find(id).id);
    if (stored === undefined) throw new CommandError("failed", "no debrief was stored for this result");
    return stored.kind === "exam" ? examFile(stored.report, format) : attemptFile(stored.report, format);
  }

  private find(id: string): ResultSummary {
    const summary = this.list().find((one) => one.id === id);
    if (summary === undefined) throw new CommandError("bad-argument", `there is no result with the ID ${id}`);
    return summary;
  }
}
