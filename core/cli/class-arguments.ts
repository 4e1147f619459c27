/** The arguments of `quorum-lab class` and `quorum-lab lesson`. */
import { lastWord } from "./syntax/definition.ts";
import type { CommandInput } from "./syntax/input.ts";

type ClassVerb = "new" | "pack" | "add" | "list" | "remove" | "export";

export interface ClassArguments {
  readonly command: "class";
  readonly verb: ClassVerb;
  readonly operands: readonly string[];
  /** The learner's name, for export. Undefined: the stored one. */
  readonly learner: string | undefined;
  readonly json: boolean;
}

export interface LessonArguments {
  readonly command: "lesson";
  readonly verb: "new" | "lint";
  readonly names: readonly string[];
  /** A directory of lessons. */
  readonly library: string | undefined;
}

export function classArguments(input: CommandInput): ClassArguments {
  const verb = lastWord(input.command) as ClassVerb;
  return { command: "class", verb, operands: input.operands, learner: input.text("name"), json: input.has("json") };
}

export function lessonArguments(input: CommandInput): LessonArguments {
  const verb = lastWord(input.command) as LessonArguments["verb"];
  return { command: "lesson", verb, names: input.operands, library: input.text("lessons") };
}
