/** Turns the field `exam` of class.yaml into an exam code. */
import { DRILL_TOPICS } from "../contract/drills/topics.ts";
import { parseExamCode } from "../contract/drills/exam-code.ts";
import { EXAM_TASKS_MAX, type ExamSettings, SEED_MAX } from "../contract/drills/exam.ts";
import { createExam } from "../drills/exam/draw.ts";
import { DrillLibrary } from "../drills/format/library.ts";

const FIELDS = ["from", "tasks", "level", "topic", "kubernetes", "seed"];

interface DrillDirectories {
  readonly builtIn: string;
  readonly ofClass: string;
}

/** @param value a code, or a map of settings whose values are text @returns "" after it has reported a problem */
export function examOf(value: unknown, drills: DrillDirectories, report: (message: string) => void): string {
  try {
    if (typeof value === "string") return fromCode(value, drills);
    if (typeof value !== "object" || value === null || Array.isArray(value))
      throw new RangeError("must be a code, or settings such as {tasks: 3}");
    return fromSettings(value as Record<string, unknown>, drills);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    report(`exam: ${error.message}`);
    return "";
  }
}

/** Draws the exam as a learner's computer will. @throws RangeError */
function fromCode(code: string, { builtIn, ofClass }: DrillDirectories): string {
  const settings = parseExamCode(code);
  if (settings === undefined) throw new RangeError("this is not an exam code; check it for typing errors");
  return createExam(new DrillLibrary(builtIn, () => [ofClass]), settings).code;
}

/** @throws RangeError */
function fromSettings(given: Readonly<Record<string, unknown>>, { builtIn, ofClass }: DrillDirectories): string {
  const refuse = (message: string): never => {
    throw new RangeError(message);
  };
  const unknown = Object.keys(given).find((field) => !FIELDS.includes(field));
  if (unknown !== undefined) refuse(`there is no field ${unknown}; the fields are ${FIELDS.join(", ")}`);
  const count = (field: string, initial: number, max: number): number => {
    const number = Number(given[field] ?? initial);
    return Number.isInteger(number) && number >= 1 && number <= max
      ? number
      : refuse(`${field} must be an integer from 1 to ${max}`);
  };
  const choice = <T extends string>(field: string, choices: readonly T[]): T | undefined =>
    field in given
      ? (choices.find((one) => one === given[field]) ?? refuse(`${field} must be one of ${choices.join(", ")}`))
      : undefined;
  const settings: ExamSettings = {
    tasks: count("tasks", 5, EXAM_TASKS_MAX),
    level: count("level", 5, 5),
    topic: choice("topic", DRILL_TOPICS) ?? "",
    kubernetes: choice("kubernetes", ["true", "false"]) === "true",
    // not random, so that packing again keeps the code
    seed: count("seed", 1, SEED_MAX),
  };
  const own = new DrillLibrary(ofClass);
  const from = choice("from", ["class", "built-in"]) ?? (own.names().length > 0 ? "class" : "built-in");
  return createExam(from === "class" ? own : new DrillLibrary(builtIn), settings).code;
}
