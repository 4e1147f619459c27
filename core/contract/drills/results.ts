/** The learner's stored attempts and exams, which open without a lab. */
import type { ExamView } from "./exam.ts";
import type { DrillReport, ExamDebrief } from "./state.ts";

export const RESULT_ID = /^[0-9a-f]{10}$/;

interface CommonSummary {
  /** identifies the result in commands, also after a restart */
  readonly id: string;
  /** wall ms when the attempt ended, or when the exam began */
  readonly at: number;
  readonly passed: boolean;
  /** 0 to 100 */
  readonly points: number;
}

/** What the learner's record has about an attempt, with or without a debrief. */
export interface AttemptSummary extends CommonSummary {
  readonly kind: "attempt";
  readonly drill: string;
  /** the drill's name, if the drill is no longer installed */
  readonly title: string;
  readonly seed: number;
  readonly seconds: number;
  /** a revealed cause counts too */
  readonly hints: number;
  /** the names of the dangerous actions that cost points */
  readonly dangers: readonly string[];
  /** acknowledged writes that were lost; null if that was not measured */
  readonly lost: number | null;
  /** the longest outage; null if it was not measured */
  readonly outageMs: number | null;
  /** the names of the failed checks */
  readonly failed: readonly string[];
}

/** What the learner's record has about an exam, with or without debriefs. */
export interface ExamSummary extends CommonSummary {
  readonly kind: "exam";
  readonly code: string;
  /** the app was closed or killed before the exam was over */
  readonly interrupted: boolean;
  readonly tasks: readonly { readonly drill: string; readonly title: string; readonly points: number }[];
}

export type ResultSummary = AttemptSummary | ExamSummary;

interface Opened<Details> {
  /** null if no debrief was stored, as in 0.6.0 and earlier, or if it cannot be read */
  readonly details: Details | null;
  /** why the stored debrief cannot be read; otherwise "" */
  readonly problem: string;
}

/** `task` is Markdown. `debriefs` has the order of the exam's tasks. */
export type StoredResult =
  | (AttemptSummary & Opened<{ readonly task: string; readonly report: DrillReport }>)
  | (ExamSummary & Opened<{ readonly exam: ExamView; readonly debriefs: readonly ExamDebrief[] }>);

export type Ranked = Pick<CommonSummary, "passed" | "points"> & { readonly seconds?: number };

/** The best result first: a pass before any failure, then most points, then shortest time. */
export const byRank = (a: Ranked, b: Ranked): number =>
  Number(b.passed) - Number(a.passed) || b.points - a.points || (a.seconds ?? 0) - (b.seconds ?? 0);
