/** Converts drills, runs and reports into the views that are sent to the UI. Pure. */
import type {
  DrillCheck,
  DrillFigures,
  DrillReport,
  DrillService,
  DrillSummary,
  ExamDebrief,
} from "../../contract/drills/state.ts";
import type { ExamReport } from "../exam/exam-report.ts";
import { type Drill, hasKubernetesApi, listedChecksOf } from "../format/drill.ts";
import { best, type Progress } from "../progress.ts";
import type { VisibleCheck } from "../run/concealing.ts";
import type { DrillRun } from "../run/drill-run.ts";
import type { Report } from "../run/report.ts";

/** The maximum number of lost keys to send. The count of lost writes is not capped. */
const NAMES_MAX = 50;

/** @param isDrawn whether new exams draw from the directory of this drill */
export function summaryOf(drill: Drill, progress: Progress, isDrawn = true): DrillSummary {
  const top = best(progress, drill.name);
  return {
    name: drill.name,
    title: drill.title,
    level: drill.level,
    minutes: drill.minutes,
    flavour: drill.flavour,
    topic: drill.topic,
    examined: isDrawn && drill.chaos === undefined,
    kubernetes: drill.kubernetes,
    hosts: drill.hosts,
    members: drill.members,
    writes: drill.writes > 0,
    checks: listedChecksOf(drill).length,
    hints: drill.hints.length,
    why: drill.why,
    best: top === undefined ? null : { passed: top.passed, points: top.points, seconds: top.seconds, at: top.at },
    attempts: progress.attempts.filter((one) => one.drill === drill.name).length,
    problem: "",
  };
}

/** An invalid drill is listed with its format error. */
export function brokenSummary(name: string, problem: string): DrillSummary {
  return {
    name,
    title: name,
    level: 1,
    minutes: 0,
    flavour: "systemd",
    topic: "",
    examined: false,
    hosts: 0,
    members: 0,
    writes: false,
    checks: 0,
    hints: 0,
    why: "",
    best: null,
    attempts: 0,
    problem,
  };
}

/** The service whose downtime is measured; null if none is. */
export function serviceOf(drill: Drill): DrillService | null {
  return hasKubernetesApi(drill) ? "kubernetes" : drill.writes > 0 ? "etcd" : null;
}

export function checkOf({ id, name, passed, reason, greenAt, hidden, deferred, running }: VisibleCheck): DrillCheck {
  return {
    id,
    name,
    passed,
    reason,
    greenAt: greenAt ?? null,
    ...(hidden && { hidden }),
    ...(deferred && { deferred }),
    ...(running && { running }),
  };
}

export function figuresOf(run: Pick<DrillRun, "figures" | "availability" | "startedAt">): DrillFigures {
  const open = run.availability.outages(run.startedAt).find((one) => one.to === undefined);
  return { ...run.figures, downSince: open?.from ?? null };
}

/** @param notKept why the attempt could not be saved in the learner's record */
export function reportOf(report: Report, notKept: string): DrillReport {
  const { rpo, rto } = report;
  return {
    gaveUp: report.gaveUp === true,
    passed: report.passed,
    points: report.points,
    account: report.account,
    startedAt: report.startedAt,
    submittedAt: report.submittedAt,
    endedAt: report.endedAt,
    checks: report.checks.map(checkOf),
    rpo: rpo === undefined || report.interrupted ? null : { ...rpo, names: rpo.names.slice(0, NAMES_MAX) },
    rto:
      rto === undefined
        ? null
        : {
            service: rto.service,
            longestMs: rto.longestMs,
            totalMs: rto.totalMs,
            outages: rto.outages.map(({ from, to, error }) => ({ from, to: to ?? null, error })),
          },
    faults: (report.faults?.stories ?? []).map(({ text, at, foundAt, mendedAt }) => ({
      text,
      at,
      foundAt: foundAt ?? null,
      mendedAt: mendedAt ?? null,
    })),
    commands: report.commands.length,
    typed: report.commands.map(({ host, line, status }) => ({ host, line, status })),
    dangers: report.dangers.map(({ at, host, text, words, counts }) => ({ at, host, text, words, counts })),
    hints: report.hints.length,
    timeline: report.timeline,
    cause: report.cause,
    steps: report.steps,
    debrief: report.debrief,
    links: report.links,
    wrongWays: report.wrongWays,
    notKept,
  };
}

export function examDebriefOf({ task, lesson, report }: ExamReport["tasks"][number]): ExamDebrief {
  return { task, lesson, report: report === undefined ? null : reportOf(report, "") };
}
