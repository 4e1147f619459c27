/** The list of lessons, and the pages of the running lesson. */
import type { LessonPart } from "./parts.ts";

export interface LessonSummary {
  /** identifies the lesson in commands */
  readonly name: string;
  /** its position in the course, from 1; 0 if it cannot be read */
  readonly number: number;
  readonly title: string;
  /** the heading under which it is listed, such as "Raft" */
  readonly part: string;
  /** the question that it answers */
  readonly question: string;
  readonly minutes: number;
  /** the name of the drill that follows it; "" if there is none */
  readonly drill: string;
  readonly completed: boolean;
  readonly steps: number;
  /** the page at which the learner left it: a step from 0, or after them a question; 0 if there is nothing to resume */
  readonly place: number;
  /** why the lesson's directory cannot be read; otherwise "" */
  readonly problem: string;
}

/** The views that a lesson can open, each with its tabs. */
export const LESSON_VIEWS = {
  cluster: ["etcd", "control-plane", "survival"],
  log: [],
  keys: [],
  timeline: [],
  watchers: [],
  snapshots: [],
  members: ["metrics", "configuration", "log", "disk"],
  kubernetes: ["objects", "commands", "servers", "audit", "certificates"],
} as const;

export const LESSON_SELECTIONS = ["member", "key", "entry", "event", "lease", "object"] as const;

/** What the window shows during a step. Whatever is absent stays as it is, except the selection and the highlights. */
export interface LessonDisplay {
  readonly view?: keyof typeof LESSON_VIEWS;
  readonly tab?: string;
  /** the host that the Internals view shows, and whose log has the selected entry */
  readonly member?: string;
  /** the host whose terminal is in front */
  readonly terminal?: string;
  /** the resource that the Kubernetes view lists */
  readonly resource?: string;
  readonly select?: { readonly kind: (typeof LESSON_SELECTIONS)[number]; readonly value: string };
  /** the key of an object that the Kubernetes view shows beside the selected object, as its actual state */
  readonly actual?: string;
  /** the texts of list rows and tabs in the view, which are clicked in this order */
  readonly choose?: readonly string[];
  /** the `data-testid`s of the elements to outline */
  readonly highlight?: readonly string[];
  /** the optional parts of the screen that stay visible; all of them if this is absent */
  readonly show?: readonly LessonPart[];
}

export interface LessonChoice {
  readonly text: string;
  readonly correct: boolean;
  /** Markdown; may be "" in a prediction */
  readonly explanation: string;
}

/** A prediction or a closing question. */
export interface LessonQuestion {
  /** Markdown */
  readonly text: string;
  readonly choices: readonly LessonChoice[];
}

export interface AnsweredQuestion extends LessonQuestion {
  /** the indexes of the learner's choices, in the order in which they were made */
  readonly answers: readonly number[];
}

/** A step that the learner has reached. Its texts are Markdown, with the variables substituted. */
export interface LessonStepView {
  readonly kind: "step";
  readonly title: string;
  readonly phase: "preparing" | "predict" | "act" | "done";
  readonly text: string;
  readonly prediction: AnsweredQuestion | null;
  readonly instruction: string;
  /** the command to type in the terminal of `host`; "" if there is none */
  readonly command: string;
  readonly host: string;
  /** the label of the button for `lessons.act`; "" if there is none */
  readonly button: string;
  /** the button's script is running, or its messages are being delivered */
  readonly acting: boolean;
  /** the step is deliberately slow, which `lessons.hurry` ends */
  readonly slow: boolean;
  readonly waiting: string;
  /** what the step still waits for, in plain words */
  readonly pending: string;
  /** how the lab differs from what the step describes; otherwise "". The step does not go on until that ends. */
  readonly difference: string;
  /** the difference is only that a mistyped command failed or hangs, so the learner needs no reset */
  readonly mistyped: boolean;
  /** that command still occupies the terminal of `host` */
  readonly hangs: boolean;
  /** the learner's command lines that completed the step */
  readonly ran: readonly string[];
  readonly why: string;
  readonly display: LessonDisplay;
}

export interface LessonQuestionView extends AnsweredQuestion {
  readonly kind: "question";
}

export interface LessonEndView {
  readonly kind: "end";
  /** Markdown */
  readonly summary: string;
  /** Markdown */
  readonly sources: string;
  readonly drill: string;
  readonly next: Pick<LessonSummary, "name" | "number" | "title"> | null;
  /** why the result could not be recorded; otherwise "" */
  readonly notSaved: string;
}

export type LessonPage = LessonStepView | LessonQuestionView | LessonEndView;

/** The stages of a lesson's start, in order. Most lessons skip some. "replay" repeats the steps before `returningTo`. */
export type LessonStage = "before" | "members" | "apiservers" | "cluster" | "leader" | "scene" | "replay";

export interface LessonView {
  /** also the ID of its lab */
  readonly id: string;
  readonly name: string;
  readonly number: number;
  readonly title: string;
  readonly question: string;
  readonly steps: number;
  readonly questions: number;
  /** The pages that the learner has reached: steps, then questions, then the end. Empty during the setup. */
  readonly pages: readonly LessonPage[];
  /** Present until there are pages. The last stage is in progress, or has failed. */
  readonly setup?: {
    /** wall ms */
    readonly startedAt: number;
    readonly stages: readonly LessonStage[];
    /** the index of the page that is being repeated */
    readonly page: number;
  };
  /** Present while a reset or resumed lesson rebuilds its lab for this page. There are no pages until then. */
  readonly returningTo?: number;
  /** why the place for Resume could not be stored */
  readonly placeNotSaved?: string;
  /** why the lesson cannot go on without a reset; otherwise "" */
  readonly problem: string;
}
