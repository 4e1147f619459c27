/** The report of a finished attempt: the data behind the debrief, its JSON format, and what is stored of it. */
import * as v from "valibot";
import type { Infer } from "../../base/schema/validate.ts";
import { CHAIN } from "../../contract/diagnosis/chain.ts";
import { DANGERS } from "../records/dangers.ts";

const [text, number, flag] = [v.string(), v.number(), v.boolean()];
const danger = v.picklist(DANGERS);
const outcomes = v.array(v.object({ id: text, name: text, passed: flag, reason: text, greenAt: v.optional(number) }));

/** What a debrief teaches, whether or not the drill was attempted. */
export const lessonEntries = {
  /** Markdown: what was wrong with this seed; "" if the drill does not say */
  cause: text,
  /** The worked solution. */
  steps: v.array(v.object({ explanation: text, commands: text })),
  debrief: text,
};

export const reportSchema = v.object({
  drill: text,
  title: text,
  level: number,
  seed: number,
  /** The L of the hosts' addresses 127.0.L.x, which another attempt with this seed uses again. */
  addressBlock: v.optional(number),
  /** Markdown */
  task: text,
  /** The name of the solution script; "" for an interactive attempt. */
  solution: text,
  /** Present if the learner gave up. */
  gaveUp: v.optional(v.literal(true)),
  /** Present if the learner revealed the cause. */
  revealed: v.optional(v.literal(true)),
  /** Present if the learner ran `quorum-lab diagnose` in a drill in which that costs points. */
  diagnosed: v.optional(v.literal(true)),
  /** What the seed has drawn, without distractions. `cause` has the same facts as text. */
  incidents: v.optional(
    v.array(
      v.object({
        name: text,
        title: text,
        component: v.picklist(CHAIN),
        host: text,
        /** When a command of the learner first printed the clue. */
        clueSeenAt: v.optional(number),
        comparedWithRealHost: flag,
      }),
    ),
  ),
  /** Present if the grading of an exam task did not finish, so that `checks` has the last results before that. */
  interrupted: v.optional(v.literal(true)),
  passed: flag,
  points: number,
  account: v.array(text),
  startedAt: number,
  /** When the learner finished. The final checks run from then until `endedAt`. */
  submittedAt: number,
  endedAt: number,
  /** The check results at the start of the attempt. */
  atHandover: outcomes,
  checks: outcomes,
  /** undefined: no workload. `expected`: writes are lost, but none that the drill requires to survive */
  rpo: v.optional(v.object({ acknowledged: number, lost: number, names: v.array(text), known: flag, expected: flag })),
  /** undefined: neither a workload nor a Kubernetes API to measure */
  rto: v.optional(
    v.object({
      service: v.picklist(["etcd", "kubernetes"]),
      longestMs: number,
      totalMs: number,
      outages: v.array(v.object({ from: number, to: v.optional(number), failedWrites: number, error: text })),
    }),
  ),
  /** undefined unless this is a chaos drill */
  faults: v.optional(
    v.object({
      planned: number,
      stories: v.array(
        v.object({ kind: text, text, at: number, foundAt: v.optional(number), mendedAt: v.optional(number) }),
      ),
      wrongReports: number,
    }),
  ),
  /** The number of writes that each cluster acknowledged, by cluster ID. */
  clusters: v.record(text, number),
  commands: v.array(v.object({ at: number, host: text, line: text, status: number })),
  dangers: v.array(
    v.object({ name: danger, at: number, host: text, text, member: v.optional(text), counts: flag, words: text }),
  ),
  hints: v.array(v.object({ at: number, text })),
  timeline: v.array(
    v.object({
      at: number,
      kind: v.picklist(["command", "check", "danger", "hint", "outage", "lab", "drill"]),
      host: text,
      text,
    }),
  ),
  allow: v.array(danger),
  ...lessonEntries,
  /** The drill to do next; undefined if there is none, or if this one was not passed. */
  next: v.optional(v.object({ name: text, title: text })),
  links: v.array(text),
  /** The drill's wrong solutions: each misconception and its consequences. */
  wrongWays: v.array(v.object({ title: text, costs: text })),
});

export type Report = Infer<typeof reportSchema>;
export type CommandLine = Report["commands"][number];
export type TimelineLine = Report["timeline"][number];
