/** Validates the arguments of the drill commands. */
import { DRILL_TOPICS, type DrillCommands } from "./drills/state.ts";
import { EXAM_FINGERPRINTS, EXAM_TASKS_MAX, SEED_MAX } from "./drills/exam.ts";
import { bool, integer, oneOf, optional, record, text } from "./validators.ts";

const none = record<Record<string, never>>({});
const seed = integer(0, SEED_MAX);
const name = text(/^[a-z0-9][a-z0-9-]{0,63}$/, "a drill name");

type Args<K extends keyof DrillCommands> = DrillCommands[K]["args"];

export const drillChecks: { readonly [K in keyof DrillCommands]: (args: unknown) => Args<K> } = {
  "drills.list": none,
  "drill.now": record<Args<"drill.now">>({ after: integer(-1, Number.MAX_SAFE_INTEGER) }),
  "drill.prepare": record<Args<"drill.prepare">>({ name }),
  "drill.start": record<Args<"drill.start">>({ name, seed }),
  "drill.hint": none,
  "drill.reveal": none,
  "drill.check": none,
  "drill.finish": none,
  "drill.giveUp": none,
  "drill.leave": none,
  "drill.again": record<Args<"drill.again">>({ seed, name: optional(name) }),
  "drill.exam": record<Args<"drill.exam">>({
    tasks: integer(1, EXAM_TASKS_MAX),
    level: integer(1, 5),
    topic: oneOf("", ...DRILL_TOPICS),
    seed,
    kubernetes: optional(bool),
    fingerprint: optional(integer(0, EXAM_FINGERPRINTS - 1)),
  }),
  "drill.exam.flag": record<Args<"drill.exam.flag">>({ name, flagged: bool }),
  "drill.exam.end": none,
  "drill.exam.debrief": record<Args<"drill.exam.debrief">>({ name }),
  "drill.export": record<Args<"drill.export">>({ format: oneOf("markdown", "html", "json") }),
};
