/** The types of a parsed lesson. Its strings still contain their {{variables}}, which get values as the lesson runs. */
import type { LabShape } from "../../contract/labs.ts";
import type { LessonDisplay, LessonQuestion } from "../../contract/lessons.ts";

/** Reports a format error in lesson.md. */
export type Report = (line: number, message: string) => void;

/** One entry of `until` or `ready`. */
export interface Condition {
  readonly kind: string;
  readonly args: unknown;
}

/** A variable that gets the value of a text, or the output of a command. */
export interface Capture {
  readonly name: string;
  readonly from: "text" | "command";
  readonly source: string;
}

/** The settings in a step's `yaml step` block. An absent text is "". */
export interface StepSettings {
  readonly host: string;
  readonly interrupt: readonly string[];
  readonly before: string;
  /** Step mode is turned on before the step, once the cluster is at rest. */
  readonly stepMode: boolean;
  readonly ready: readonly Condition[];
  readonly remember: readonly Capture[];
  readonly display: LessonDisplay;
  /** Raft's slowdown factor while the learner acts; 1 is real time. */
  readonly slow: number;
  readonly run: string;
  readonly button: string;
  readonly script: string;
  readonly deliver: readonly string[];
  readonly drop: readonly string[];
  readonly waiting: string;
  readonly until: readonly Condition[];
  readonly after: string;
  readonly result: { readonly remember: readonly Capture[]; readonly display: LessonDisplay };
}

export interface Step extends StepSettings {
  readonly title: string;
  readonly text: string;
  readonly prediction: LessonQuestion | null;
  readonly instruction: string;
  readonly why: string;
}

export interface ClosingQuestion extends LessonQuestion {
  /** identifies the question in the learner's record */
  readonly id: string;
}

export interface LessonNeeds {
  readonly shape: LabShape;
  /** how many hosts form the cluster at the start, without the learners */
  readonly members: number;
  readonly hosts: readonly string[];
}

export interface Lesson {
  /** The name of the lesson's directory. */
  readonly name: string;
  readonly title: string;
  readonly part: string;
  readonly order: number;
  readonly question: string;
  readonly minutes: number;
  readonly drill: string;
  readonly needs: LessonNeeds;
  /** The script that runs before anything is started. */
  readonly before: string;
  /** The script that runs once the cluster is healthy. */
  readonly setup: string;
  readonly steps: readonly Step[];
  readonly questions: readonly ClosingQuestion[];
  readonly summary: string;
  readonly sources: string;
}
