/** The command lines of `quorum-lab class` and `quorum-lab lesson`. */

/** The operands of each verb: the fewest, the most, and their description. */
const CLASS_VERBS = {
  new: [1, 1, "the NAME of the class"],
  pack: [1, 2, "a DIR, and optionally the FILE to write"],
  add: [1, 1, "the FILE of a class"],
  list: [0, 0, "no names"],
  remove: [1, 1, "the NAME of a class"],
  export: [0, 1, "at most the FILE to write; put a name with spaces in quotes"],
} as const;

type ClassVerb = keyof typeof CLASS_VERBS;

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

export const CLASS_USAGE = `  quorum-lab class new NAME, class pack DIR [FILE]
      Write an example class to the directory NAME, or pack lessons, drills, labs and an exam into one .qclass file.
  quorum-lab class add FILE, class list [--json], class remove NAME, class export [FILE] [--name NAME]
      Manage your classes, or export your results under your name, to hand them in.
`;

interface Values {
  readonly name?: string;
  readonly lessons?: string;
  readonly json?: boolean;
}

type Fail = (message: string) => never;

export function classArguments(words: readonly string[], values: Values, fail: Fail): ClassArguments {
  const [given = "list", ...operands] = words;
  const verbs = Object.keys(CLASS_VERBS) as ClassVerb[];
  const verb = verbs.find((one) => one === given) ?? fail(`class takes one of ${verbs.join(", ")}`);
  const [fewest, most, description] = CLASS_VERBS[verb];
  if (operands.length < fewest || operands.length > most) fail(`class ${verb} takes ${description}`);
  const allowed = verb === "export" ? "name" : verb === "list" ? "json" : "";
  for (const option of Object.keys(values)) if (option !== allowed) fail(`class ${verb} has no option --${option}`);
  return { command: "class", verb, operands, learner: values.name, json: values.json === true };
}

export function lessonArguments([verb, ...names]: readonly string[], values: Values, fail: Fail): LessonArguments {
  if (verb !== "new" && verb !== "lint") return fail("lesson takes new or lint");
  if (verb === "new" && names.length !== 1) fail("lesson new takes the name of one lesson");
  return { command: "lesson", verb, names, library: values.lessons };
}
