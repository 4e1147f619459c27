/** A drill with stored results, and the replies of a backend that has them. */
import type { ExamView } from "../../core/contract/drills/exam.ts";
import type { AttemptSummary, ExamSummary, StoredResult } from "../../core/contract/drills/results.ts";
import type { DrillReport, DrillSummary, DrillView } from "../../core/contract/drills/state.ts";
import type { Reply } from "../../core/contract/commands.ts";

const AT = Date.UTC(2026, 2, 15, 12);
const lesson = { cause: "The quota was small.", debrief: "Compact first.", steps: [] };

const NOSPACE: DrillSummary = {
  ...{ name: "nospace", title: "Clear an alarm", level: 1, why: "", minutes: 5, flavour: "systemd", topic: "" },
  ...{ examined: true, hosts: 3, members: 3, writes: false, checks: 2, hints: 1, attempts: 2, problem: "" },
  best: { passed: true, points: 85, seconds: 70, at: AT },
};

const FAILED_REPORT: DrillReport = {
  ...lesson,
  ...{ gaveUp: false, passed: false, points: 87, account: [], startedAt: AT, submittedAt: AT, endedAt: AT },
  ...{ rpo: null, rto: null, faults: [], commands: 1, dangers: [], hints: 0, timeline: [], links: [], notKept: "" },
  checks: [{ id: "alarm", name: "No alarm is active", passed: false, reason: "NOSPACE is active", greenAt: null }],
  typed: [{ host: "m1", line: "quorum-lab diagnose etcd.log", status: 1 }],
  wrongWays: [{ title: "Run `alarm disarm` first", costs: "It returns at the next `put`." }],
};

const attempt: AttemptSummary = {
  ...{ kind: "attempt", id: "00000000a1", at: AT, drill: "nospace", title: "Clear an alarm", seed: 7, seconds: 70 },
  ...{ passed: false, points: 87, hints: 0, dangers: [], lost: null, outageMs: null, failed: [] },
};
const exam: ExamSummary = {
  ...{ kind: "exam", id: "00000000e1", at: AT, code: "AB-CD", passed: true, points: 87, interrupted: true },
  tasks: [{ drill: "nospace", title: "Clear an alarm", points: 87 }],
};
const examView: ExamView = {
  ...{ seed: 1, code: "AB-CD", minutes: 5, leftMs: 0, runsSince: null, closed: true, passMark: 66, interrupted: true },
  result: { passed: true, points: 87 },
  tasks: [
    {
      ...{ name: "nospace", title: "Clear an alarm", minutes: 5, weight: 100, state: "done", done: true },
      ...{ flagged: false, mark: { points: 87, missed: [] } },
    },
  ],
};

const task = "Make the cluster writable.";
const RESULTS: readonly StoredResult[] = [
  { ...attempt, details: { task, report: FAILED_REPORT }, problem: "" },
  { ...attempt, id: "00000000a2", passed: true, points: 85, hints: 3, details: null, problem: "" },
  { ...exam, details: { exam: examView, debriefs: [{ task, lesson, report: FAILED_REPORT }] }, problem: "" },
];

export function resultReplies(drill: DrillView | null = null) {
  return {
    "drills.list": (): Reply<"drills.list"> => ({ drills: [NOSPACE], learner: "Ada" }),
    "drill.now": ({ after }: { after: number }): Reply<"drill.now"> | Promise<never> =>
      after < 0 ? { version: 0, drill, exam: null } : new Promise<never>(() => undefined),
    "lessons.list": (): Reply<"lessons.list"> => ({ lessons: [] }),
    "results.list": (): Reply<"results.list"> => ({ results: RESULTS }),
    "results.open": ({ id }: { id: string }): StoredResult => RESULTS.find((one) => one.id === id)!,
  };
}
