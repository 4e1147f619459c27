/** The command line of `quorum-lab exam`. */
import { DRILL_TOPICS } from "../contract/drills.ts";
import { parseExamCode } from "../contract/exam-code.ts";
import { EXAM_TASKS_MAX, SEED_MAX, type ExamSettings } from "../contract/exam.ts";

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

export const EXAM_USAGE = `  quorum-lab exam [--tasks N] [--level N] [--topic ${DRILL_TOPICS.join("|")}] [--kubernetes]
                  [--seed N] [--code CODE] [--report FILE] [--json]
      Take a timed exam of drills up to a level, without hints, graded at the end. Exits with 0 if it is passed.
      --kubernetes draws only Kubernetes drills. --code takes the exam that has this code. --report saves the result
      with a debrief for each task (.md, .html or .json). --drills DIR uses the drills in another directory.
`;

const text = { type: "string" } as const;
export const EXAM_OPTIONS = {
  tasks: text,
  level: text,
  topic: text,
  code: text,
  kubernetes: { type: "boolean" },
} as const;

type TextOption = "tasks" | "level" | "topic" | "code" | "seed" | "solution" | "drills" | "report";
type Values = Readonly<Partial<Record<TextOption, string> & Record<"json" | "kubernetes", boolean>>>;

interface Readers {
  readonly fail: (message: string) => never;
  readonly count: (name: string, given: string | undefined, initial: number, min: number, max: number) => number;
}

export function examArguments(words: readonly string[], values: Values, readers: Readers): ExamArguments {
  const { fail } = readers;
  if (words.length > 0) fail("exam takes no names");
  const { solution, code, report } = values;
  if (solution !== undefined && solution !== "reference") return fail("--solution of an exam must be reference");
  const wish = code === undefined ? fromOptions(values, readers) : fromCode(code, values, readers);
  return { command: "exam", wish, library: values.drills, solution, report, json: values.json === true };
}

function fromOptions(values: Values, { fail, count }: Readers): ExamSettings {
  const topic =
    values.topic === undefined
      ? ""
      : (DRILL_TOPICS.find((one) => one === values.topic) ?? fail(`--topic must be one of ${DRILL_TOPICS.join(", ")}`));
  return {
    tasks: count("tasks", values.tasks, 5, 1, EXAM_TASKS_MAX),
    level: count("level", values.level, 3, 1, 5),
    topic,
    seed: count("seed", values.seed, 0, 1, SEED_MAX),
    ...(values.kubernetes === true && { kubernetes: true }),
  };
}

function fromCode(code: string, values: Values, { fail }: Readers): ExamSettings {
  for (const name of ["tasks", "level", "topic", "kubernetes", "seed"] as const)
    if (values[name] !== undefined) fail(`--${name} cannot be combined with --code, which contains all settings`);
  return {
    fingerprint: 0,
    ...(parseExamCode(code) ?? fail(`${code} is not a valid exam code; check it for typing errors`)),
  };
}
