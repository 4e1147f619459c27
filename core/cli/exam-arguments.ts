/** The command line of `quorum-lab exam`. */
import { DRILL_TOPICS } from "../contract/drills.ts";
import { EXAM_TASKS_MAX, type ExamSettings } from "../contract/exam.ts";

export interface ExamArguments {
  readonly command: "exam";
  readonly wish: ExamSettings;
  /** A directory of drills. Undefined: the built-in drills. */
  readonly library: string | undefined;
  /** Undefined: interactive. */
  readonly solution: "reference" | undefined;
  readonly json: boolean;
}

export const EXAM_USAGE = `  quorum-lab exam [--tasks N] [--level N] [--topic ${DRILL_TOPICS.join("|")}] [--seed N] [--json]
      Take a timed exam of drills up to a level, without hints, graded at the end. Exits with 0 if it is passed.
      --drills DIR uses the drills in another directory.
`;

const text = { type: "string" } as const;
export const EXAM_OPTIONS = { tasks: text, level: text, topic: text } as const;

type Values = Readonly<Partial<Record<keyof typeof EXAM_OPTIONS | "seed" | "solution" | "drills", string>>> & {
  readonly json?: boolean;
};

interface Readers {
  readonly fail: (message: string) => never;
  readonly count: (name: string, given: string | undefined, initial: number, min: number, max: number) => number;
}

export function examArguments(words: readonly string[], values: Values, { fail, count }: Readers): ExamArguments {
  if (words.length > 0) fail("exam takes no names");
  const { solution } = values;
  if (solution !== undefined && solution !== "reference") return fail("--solution of an exam must be reference");
  const topic =
    values.topic === undefined
      ? ""
      : (DRILL_TOPICS.find((one) => one === values.topic) ?? fail(`--topic must be one of ${DRILL_TOPICS.join(", ")}`));
  const wish = {
    tasks: count("tasks", values.tasks, 5, 1, EXAM_TASKS_MAX),
    level: count("level", values.level, 3, 1, 5),
    topic,
    seed: count("seed", values.seed, 0, 1, 4_294_967_295),
  } as const;
  return { command: "exam", wish, library: values.drills, solution, json: values.json === true };
}
