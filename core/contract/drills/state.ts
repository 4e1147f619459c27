/** The list of drills, the running drill and its report. */
import type { DrillTopic } from "./topics.ts";

export type DrillFlavour = "systemd" | "kubeadm";

/**
 * Where downtime is measured: at the Kubernetes API if the drill starts with one, otherwise on the workload's writes to
 * etcd.
 */
export type DrillService = "etcd" | "kubernetes";

/** The best attempt so far: a pass before any failure, then most points, then least time. */
export interface DrillResult {
  readonly passed: boolean;
  /** 0 to 100 */
  readonly points: number;
  readonly seconds: number;
  /** wall ms when it finished */
  readonly at: number;
}

export interface DrillSummary {
  /** identifies the drill in commands */
  readonly name: string;
  readonly title: string;
  /** 1 easy to 5 expert */
  readonly level: number;
  /** time that an experienced operator needs */
  readonly minutes: number;
  readonly flavour: DrillFlavour;
  readonly topic: DrillTopic;
  /** the drill can be an exam task */
  readonly examined: boolean;
  /** its lab runs Kubernetes */
  readonly kubernetes?: boolean;
  readonly hosts: number;
  /** number of hosts that form the initial cluster */
  readonly members: number;
  /** a workload writes during the drill, so data loss and downtime can be measured */
  readonly writes: boolean;
  readonly checks: number;
  readonly hints: number;
  /** Markdown */
  readonly why: string;
  readonly best: DrillResult | null;
  readonly attempts: number;
  /** why the drill's directory cannot be read; otherwise "" */
  readonly problem: string;
}

/** The setup steps, in order. Some drills skip some. */
export type SetupStep = "hosts" | "before" | "members" | "workload" | "scene" | "hand-over";

/** What each step does, for the UI and the terminal. */
export const SETUP_STEPS: Readonly<Record<SetupStep, string>> = {
  hosts: "Create the hosts, with their files, units and addresses",
  before: "Prepare the hosts before any service starts",
  members: "Start the members and elect a leader",
  workload: "Start a workload that records acknowledged writes",
  scene: "Set up the scenario",
  "hand-over": "Record the initial state, so that only your changes count",
};

/**
 * ending: waiting for checks that are about to pass, before the final evaluation. failed: the setup did not complete.
 */
export type DrillPhase = "set-up" | "open" | "ending" | "over" | "failed";

export interface DrillCheck {
  readonly id: string;
  readonly name: string;
  readonly passed: boolean;
  /** what the last evaluation found */
  readonly reason: string;
  /** wall ms when it first passed; null if it never did */
  readonly greenAt: number | null;
  /** the result would give the cause away, so `passed` and `reason` say nothing */
  readonly hidden?: true;
  /** it has no result until the attempt is finished */
  readonly deferred?: true;
  /** It is being performed now, and `reason` is its current step. */
  readonly running?: true;
}

/** Live figures, available without querying etcd. */
export interface DrillFigures {
  readonly acknowledged: number;
  /** downtime in ms: the longest outage and the total */
  readonly longestMs: number;
  readonly totalMs: number;
  /** wall ms when the current outage began; null if the service is available */
  readonly downSince: number | null;
  readonly commands: number;
  /** dangerous actions that cost points */
  readonly dangers: number;
}

/** The drill that is running, or whose debrief is displayed. */
export interface DrillView {
  /** ID of its lab, for `labs.open` */
  readonly id: string;
  readonly name: string;
  readonly title: string;
  readonly level: number;
  readonly minutes: number;
  readonly flavour: DrillFlavour;
  readonly seed: number;
  readonly phase: DrillPhase;
  /** why the drill failed; otherwise "" */
  readonly problem: string;
  /** the setup steps started so far, with their start times (wall ms); the last one is in progress */
  readonly steps: readonly { readonly step: SetupStep; readonly at: number }[];
  /** wall ms when the learner took over; 0 before that */
  readonly startedAt: number;
  /** the host of the learner's shell */
  readonly host: string;
  /** Markdown */
  readonly why: string;
  readonly task: string;
  readonly writes: boolean;
  /** null: no downtime is measured */
  readonly service: DrillService | null;
  readonly checks: readonly DrillCheck[];
  /** how many checks pass, including hidden ones; 0 in an exam */
  readonly passing: number;
  /** the cause is hidden */
  readonly concealed: boolean;
  /** Markdown: the cause, after the learner has revealed it ("" if the drill does not say); otherwise null */
  readonly revealed: string | null;
  /** hints taken, as Markdown */
  readonly hints: readonly string[];
  readonly hintsLeft: number;
  /** penalty points for a hint and for a dangerous action */
  readonly hintCosts: number;
  readonly dangerCosts: number;
  readonly figures: DrillFigures;
  readonly report: DrillReport | null;
}

export interface DrillDanger {
  readonly at: number;
  readonly host: string;
  /** what was observed */
  readonly text: string;
  /** the consequences in production */
  readonly words: string;
  /** the action costs points, because the task does not require it */
  readonly counts: boolean;
}

export interface DrillLine {
  readonly at: number;
  readonly kind: "command" | "check" | "danger" | "hint" | "outage" | "lab" | "drill";
  readonly host: string;
  readonly text: string;
}

/** A fault that was injected while the learner was working. */
export interface DrillFault {
  readonly text: string;
  readonly at: number;
  /** wall ms; null if it has not happened */
  readonly foundAt: number | null;
  readonly mendedAt: number | null;
}

/** What a debrief teaches, whether or not the drill was attempted. All text is Markdown, and may be empty. */
export interface DrillLesson {
  /** what was wrong with this seed */
  readonly cause: string;
  readonly debrief: string;
  /** the worked solution */
  readonly steps: readonly { readonly explanation: string; readonly commands: string }[];
}

/** The debrief. */
export interface DrillReport extends DrillLesson {
  readonly gaveUp: boolean;
  readonly passed: boolean;
  readonly points: number;
  /** score breakdown, one line per item */
  readonly account: readonly string[];
  readonly startedAt: number;
  /** when the learner finished; the final checks run from then until `endedAt` */
  readonly submittedAt: number;
  readonly endedAt: number;
  readonly checks: readonly DrillCheck[];
  /**
   * null without a workload. `names`: the first lost keys. `known`: false if no member could be queried. `expected`:
   * the drill does not require the writes to survive.
   */
  readonly rpo: {
    readonly acknowledged: number;
    readonly lost: number;
    readonly names: readonly string[];
    readonly known: boolean;
    readonly expected: boolean;
  } | null;
  /** null: no downtime is measured */
  readonly rto: {
    readonly service: DrillService;
    readonly longestMs: number;
    readonly totalMs: number;
    readonly outages: readonly { readonly from: number; readonly to: number | null; readonly error: string }[];
  } | null;
  /** only for a chaos day; otherwise empty */
  readonly faults: readonly DrillFault[];
  readonly commands: number;
  /** the learner's commands, with their exit codes */
  readonly typed: readonly { readonly host: string; readonly line: string; readonly status: number }[];
  readonly dangers: readonly DrillDanger[];
  readonly hints: number;
  readonly timeline: readonly DrillLine[];
  readonly links: readonly string[];
  /** tempting mistakes and their consequences */
  readonly wrongWays: readonly { readonly title: string; readonly costs: string }[];
  /** why the attempt could not be written to the learner's record; "" if it was written */
  readonly notKept: string;
}

export interface ExamDebrief {
  /** Markdown */
  readonly task: string;
  readonly lesson: DrillLesson;
  /** null if the task was not started */
  readonly report: DrillReport | null;
}

export const REPORT_FORMATS = ["markdown", "html", "json"] as const;
export type ReportFormat = (typeof REPORT_FORMATS)[number];

/** A file for the learner or the teacher. The backend generates it, and the UI saves it. */
export interface DrillFile {
  readonly name: string;
  readonly type: string;
  readonly text: string;
}

/** Levels of block quotes and lists in the Markdown of a drill or lesson. */
export const MARKDOWN_DEPTH_MAX = 10;
