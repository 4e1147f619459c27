/** The settings and the state of an exam. `exam-code.ts` turns the settings into a code. */
import * as v from "valibot";
import { integer } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { DRILL_TOPICS } from "./topics.ts";

export const EXAM_TASKS_MAX = 20;
export const EXAM_FINGERPRINTS = 512;
/** How many tasks may be started and not yet graded. Each has a lab, with several processes for each host. */
export const EXAM_LABS_MAX = 3;
export const SEED_MAX = 4_294_967_295;

export const examSettings = v.object({
  /** maximum number of tasks */
  tasks: integer(1, EXAM_TASKS_MAX),
  /** maximum level */
  level: integer(1, 5),
  topic: v.picklist(["", ...DRILL_TOPICS]),
  /** 0 picks a random seed */
  seed: integer(0, SEED_MAX),
  /** only drills on a kubeadm cluster */
  kubernetes: v.optional(v.boolean()),
  /**
   * A hash of the tasks, from 1 to EXAM_FINGERPRINTS - 1. If present, the exam is refused unless the installed drills
   * give the same tasks. 0 stands for a code without a fingerprint, which the exam then keeps.
   */
  fingerprint: v.optional(integer(0, EXAM_FINGERPRINTS - 1)),
});
export type ExamSettings = Infer<typeof examSettings>;

export interface ExamTaskView {
  readonly name: string;
  readonly title: string;
  readonly minutes: number;
  /** percent of the total */
  readonly weight: number;
  /** started: its lab is running. grading: submitted, and its final checks are running. */
  readonly state: "new" | "started" | "grading" | "done";
  readonly done: boolean;
  readonly flagged: boolean;
  /** 0 to 100; null until the exam is over */
  readonly mark: { readonly points: number; readonly missed: readonly string[] } | null;
}

export interface ExamView {
  readonly seed: number;
  readonly code: string;
  readonly minutes: number;
  /** time remaining when the clock was last paused */
  readonly leftMs: number;
  /** wall ms when the clock was last started; null if no task is open */
  readonly runsSince: number | null;
  readonly tasks: readonly ExamTaskView[];
  /** the exam was submitted, or its time is up */
  readonly closed: boolean;
  readonly passMark: number;
  /** percent; null until every started task is graded and no other can be started */
  readonly result: { readonly points: number; readonly passed: boolean } | null;
  /** the app was closed or killed before the exam was over; only a stored exam can have it */
  readonly interrupted?: true;
  /** why the result could not be written to the learner's record; absent if it was */
  readonly notKept?: string;
}
