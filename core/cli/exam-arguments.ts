/** The arguments of `quorum-lab exam`. */
import type { CommandInput } from "./syntax/input.ts";
import { UsageError } from "./syntax/usage-error.ts";
import { DRILL_TOPICS } from "../contract/drills/topics.ts";
import { parseExamCode } from "../contract/drills/exam-code.ts";
import { EXAM_TASKS_MAX, SEED_MAX, type ExamSettings } from "../contract/drills/exam.ts";

export interface ExamArguments {
  readonly command: "exam";
  readonly wish: ExamSettings;
  /** A directory of drills. Undefined: the built-in drills. */
  readonly library: string | undefined;
  /** Undefined: interactive. */
  readonly solution: "reference" | undefined;
  /** The file for the result and the debriefs. */
  readonly report: string | undefined;
  readonly json: boolean;
}

/** @throws UsageError */
export function examArguments(input: CommandInput): ExamArguments {
  const [solution, code] = [input.text("solution"), input.text("code")];
  if (solution !== undefined && solution !== "reference")
    throw new UsageError("--solution of an exam must be reference");
  return {
    command: "exam",
    wish: code === undefined ? fromOptions(input) : fromCode(code, input),
    library: input.text("drills"),
    solution,
    report: input.text("report"),
    json: input.has("json"),
  };
}

function fromOptions(input: CommandInput): ExamSettings {
  return {
    tasks: input.integer("tasks", 1, EXAM_TASKS_MAX) ?? 5,
    level: input.integer("level", 1, 5) ?? 3,
    topic: input.choice("topic", DRILL_TOPICS) ?? "",
    seed: input.integer("seed", 1, SEED_MAX) ?? 0,
    ...(input.has("kubernetes") && { kubernetes: true }),
  };
}

function fromCode(code: string, input: CommandInput): ExamSettings {
  for (const name of ["tasks", "level", "topic", "kubernetes", "seed"])
    if (input.has(name)) throw new UsageError(`--${name} cannot be combined with --code, which contains all settings`);
  const settings = parseExamCode(code);
  if (!settings) throw new UsageError(`${code} is not a valid exam code; check it for typing errors`);
  return { fingerprint: 0, ...settings };
}
