/** The settings and the state of an exam. `exam-code.ts` turns the settings into a code. */
import type { DrillTopic } from "./drills.ts";

export const EXAM_TASKS_MAX = 20;
export const EXAM_FINGERPRINTS = 512;
export const SEED_MAX = 4_294_967_295;

export interface ExamSettings {
  /** maximum number of tasks */
  readonly tasks: number;
  /** maximum level */
  readonly level: number;
  readonly topic: DrillTopic;
  /** 0 picks a random seed */
  readonly seed: number;
  /** only drills on a kubeadm cluster */
  readonly kubernetes?: boolean | undefined;
  /**
   * A hash of the tasks, from 1 to EXAM_FINGERPRINTS - 1. If present, the exam is refused unless the installed drills
   * give the same tasks.
   */
  readonly fingerprint?: number | undefined;
}

export interface ExamView {
  readonly seed: number;
  readonly minutes: number;
  /** time remaining when the clock was last paused */
  readonly leftMs: number;
  /** wall ms when the clock was last started; null if no task is open */
  readonly runsSince: number | null;
  readonly tasks: readonly {
    readonly name: string;
    readonly title: string;
    readonly minutes: number;
    /** percent of the total */
    readonly weight: number;
    readonly done: boolean;
    /** 0 to 100; null until the exam is over */
    readonly mark: { readonly points: number; readonly missed: readonly string[] } | null;
  }[];
  readonly passMark: number;
  /** percent; null until the exam is over */
  readonly result: { readonly points: number; readonly passed: boolean } | null;
}
