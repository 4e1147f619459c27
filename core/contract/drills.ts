/**
 * Drills as a window knows them: the catalogue, the one that runs, and what is left of it. The words between a window and
 * whoever runs drills above the labs (core/drills/service).
 */

export type DrillFlavour = "systemd" | "kubeadm";

export const DRILL_TOPICS = ["set-up", "backup", "troubleshooting", "security", "maintenance"] as const;
/** "": none; of an exam: all */
export type DrillTopic = (typeof DRILL_TOPICS)[number] | "";

/** Where a drill's downtime is measured: at the Kubernetes API if it starts with one, otherwise by its workload's writes to etcd. */
export type DrillService = "etcd" | "kubernetes";

/** The best attempt so far: most points, then least time. */
export interface DrillResult {
  readonly passed: boolean;
  /** 0 to 100 */
  readonly points: number;
  readonly seconds: number;
  /** wall ms when it ended */
  readonly at: number;
}

export interface DrillSummary {
  /** what commands name it by */
  readonly name: string;
  readonly title: string;
  /** 1 easy to 5 expert */
  readonly level: number;
  /** how long a practised person needs */
  readonly minutes: number;
  readonly flavour: DrillFlavour;
  readonly topic: DrillTopic;
  /** it can be a task of an exam */
  readonly examined: boolean;
  readonly hosts: number;
  /** of the hosts: how many form the cluster at the start */
  readonly members: number;
  /** a workload writes, so that what is lost and how long can be told */
  readonly writes: boolean;
  readonly checks: number;
  readonly hints: number;
  /** Markdown */
  readonly why: string;
  readonly best: DrillResult | null;
  readonly attempts: number;
  /** why its folder cannot be read; "" otherwise */
  readonly problem: string;
}

/** What a set-up does, in this order; some drills leave some out. */
export type SetupStep = "hosts" | "before" | "members" | "workload" | "scene" | "hand-over";

/** ending: what is on its way to green is waited for, then all is looked at for the last time. failed: the set-up did not come to its end. */
export type DrillPhase = "set-up" | "open" | "ending" | "over" | "failed";

export interface DrillCheck {
  readonly id: string;
  readonly name: string;
  readonly passed: boolean;
  /** what was seen when it was looked at last */
  readonly reason: string;
  /** wall ms when it first went green; null: never */
  readonly greenAt: number | null;
}

/** What can be told while it runs, without asking the store. */
export interface DrillFigures {
  readonly acknowledged: number;
  /** ms without service, the longest and in all */
  readonly longestMs: number;
  readonly totalMs: number;
  /** wall ms since when the service is unavailable; null: it is available */
  readonly downSince: number | null;
  readonly commands: number;
  /** dangerous acts that cost points */
  readonly dangers: number;
}

/** The drill that runs, or whose debrief is being read. */
export interface DrillView {
  /** of its lab, as `labs.open` takes it */
  readonly id: string;
  readonly name: string;
  readonly title: string;
  readonly level: number;
  readonly minutes: number;
  readonly flavour: DrillFlavour;
  readonly seed: number;
  readonly phase: DrillPhase;
  /** why it failed; "" otherwise */
  readonly problem: string;
  /** of the set-up: begun so far, and when (wall ms); the last one is under way */
  readonly steps: readonly { readonly step: SetupStep; readonly at: number }[];
  /** wall ms of the hand-over; 0 before it */
  readonly startedAt: number;
  /** where its shell is */
  readonly host: string;
  /** Markdown */
  readonly why: string;
  readonly task: string;
  readonly writes: boolean;
  /** null: no downtime is measured */
  readonly service: DrillService | null;
  readonly checks: readonly DrillCheck[];
  /** hints taken, as Markdown */
  readonly hints: readonly string[];
  readonly hintsLeft: number;
  /** points that a hint and a dangerous act cost */
  readonly hintCosts: number;
  readonly dangerCosts: number;
  readonly figures: DrillFigures;
  readonly report: DrillReport | null;
}

export interface DrillDanger {
  readonly at: number;
  readonly host: string;
  /** what was seen */
  readonly text: string;
  /** what it costs at work */
  readonly words: string;
  /** it costs points: it does not belong to the task */
  readonly counts: boolean;
}

export interface DrillLine {
  readonly at: number;
  readonly kind: "command" | "check" | "danger" | "hint" | "outage" | "lab" | "drill";
  readonly host: string;
  readonly text: string;
}

/** A fault that came while the learner worked. */
export interface DrillFault {
  readonly text: string;
  readonly at: number;
  /** wall ms; null: it was not */
  readonly foundAt: number | null;
  readonly mendedAt: number | null;
}

/** The debrief. */
export interface DrillReport {
  readonly passed: boolean;
  readonly points: number;
  /** how the points came to be, one line each */
  readonly account: readonly string[];
  readonly startedAt: number;
  readonly endedAt: number;
  readonly checks: readonly DrillCheck[];
  /** null: no workload. `names` are the first of what is lost; `known` is false where no member could be asked; `expected`: the drill does not require them to survive */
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
  /** of a chaos day; empty otherwise */
  readonly faults: readonly DrillFault[];
  readonly commands: number;
  readonly dangers: readonly DrillDanger[];
  readonly hints: number;
  readonly timeline: readonly DrillLine[];
  /** Markdown */
  readonly debrief: string;
  readonly links: readonly string[];
  /** tempting wrong ways, and what they cost */
  readonly wrongWays: readonly { readonly title: string; readonly costs: string }[];
  /** why the attempt could not be written to the learner's record; "" when it was */
  readonly notKept: string;
}

export const EXAM_TASKS_MAX = 20;

export interface ExamWish {
  /** at the most */
  readonly tasks: number;
  /** the highest */
  readonly level: number;
  readonly topic: DrillTopic;
  /** 0: one is drawn */
  readonly seed: number;
}

export interface ExamView {
  readonly seed: number;
  readonly minutes: number;
  /** on the clock when it last stood still */
  readonly leftMs: number;
  /** wall ms since when it runs; null: no task is open */
  readonly runsSince: number | null;
  readonly tasks: readonly {
    readonly name: string;
    readonly title: string;
    readonly minutes: number;
    /** per cent of the whole */
    readonly weight: number;
    readonly done: boolean;
    /** 0 to 100; null before the exam's end */
    readonly mark: { readonly points: number; readonly missed: readonly string[] } | null;
  }[];
  readonly passMark: number;
  /** per cent; null before its end */
  readonly result: { readonly points: number; readonly passed: boolean } | null;
}

export type ReportFormat = "markdown" | "html" | "json";
export type OverviewFormat = "markdown" | "csv" | "json";

/** A file for the learner or the teacher, made by the host, kept by whoever asked. */
export interface DrillFile {
  readonly name: string;
  readonly type: string;
  readonly text: string;
}

export interface DrillCommands {
  "drills.list": { args: Record<string, never>; reply: { drills: readonly DrillSummary[]; learner: string } };
  /** Over this learner's record and those that others gave (each the text of a drills.json). */
  "drills.overview": { args: { format: OverviewFormat; records: readonly string[] }; reply: DrillFile };
  /** The drill as it is, as soon as its version is not `after`, or after some seconds without a change. -1: at once. */
  "drill.now": { args: { after: number }; reply: { version: number; drill: DrillView | null; exam: ExamView | null } };
  /** Answers when the set-up has begun; its lab can be shown (`labs.open`) from the hand-over on. seed 0: one is drawn. */
  "drill.start": { args: { name: string; seed: number }; reply: { id: string } };
  "drill.hint": { args: Record<string, never>; reply: { hint: string | null } };
  /** Looks at every check now. */
  "drill.check": { args: Record<string, never>; reply: null };
  /** Answers when the end has begun. */
  "drill.finish": { args: Record<string, never>; reply: null };
  /** Ends the drill's lab, whatever the phase; windows that show it go back to where they were. */
  "drill.leave": { args: Record<string, never>; reply: null };
  /** The same drill anew. seed 0: another one is drawn. */
  "drill.again": { args: { seed: number }; reply: { id: string } };
  /** Draws an exam. While it lasts, `drill.start` begins one of its tasks, of which no check, hint or debrief is told. */
  "drill.exam": { args: ExamWish; reply: null };
  /** Hands it in; one that is over is put away. */
  "drill.exam.end": { args: Record<string, never>; reply: null };
  "drill.export": { args: { format: ReportFormat }; reply: DrillFile };
}
