/** The command line of quorum-lab. */
import { parseArgs } from "node:util";
import { type PublishedPort, readPublishedPort } from "../lab/published-ports.ts";
import { LAB_OPTIONS, LAB_USAGE, labArguments, type LabArguments } from "./lab-arguments.ts";
import { DRILL_TOPICS, EXAM_TASKS_MAX, type ExamWish } from "../contract/drills.ts";

export interface ShArguments {
  readonly command: "sh";
  /** a folder, or the name of a lab in the library; undefined: a fresh one that is removed afterwards */
  readonly lab: string | undefined;
  readonly library: string | undefined;
  readonly members: number;
  readonly host: string;
  readonly script: { readonly file: string } | { readonly line: string };
}

export interface ServeArguments {
  readonly command: "serve";
  /** a folder, or the name of a lab in the library; undefined: the one in the user's data directory */
  readonly lab: string | undefined;
  /** undefined: the one in the user's data directory */
  readonly library: string | undefined;
  readonly members: number;
  /** a folder of drills; undefined: those that came with the program */
  readonly drills: string | undefined;
  /** 0: any */
  readonly port: number;
  readonly open: boolean;
  /** ports of this machine that lead into the lab */
  readonly published: readonly PublishedPort[];
}

/** A recording's file in the window, without a cluster. */
export interface OpenArguments {
  readonly command: "open";
  readonly file: string;
  readonly port: number;
  /** a browser is opened too */
  readonly open: boolean;
}

export type DrillVerb = (typeof DRILL_VERBS)[number];

export interface DrillArguments {
  readonly command: "drill";
  readonly verb: DrillVerb;
  /** drills for lint, show and run; files for overview */
  readonly names: readonly string[];
  /** a folder of drills; undefined: those that came with the program */
  readonly library: string | undefined;
  /** reference, wrong-1, ..., or a file; undefined: somebody works by hand */
  readonly solution: string | undefined;
  readonly seed: number | undefined;
  readonly json: boolean;
  /** a page of the debrief, .md, .html or .json by its name; of an overview also .csv */
  readonly report: string | undefined;
}

export interface ExamArguments extends Pick<DrillArguments, "library" | "json"> {
  readonly command: "exam";
  readonly wish: ExamWish;
  /** undefined: somebody works by hand */
  readonly solution: "reference" | undefined;
}

export type Arguments =
  | ExamArguments
  | ShArguments
  | ServeArguments
  | OpenArguments
  | DrillArguments
  | LabArguments
  | { readonly command: "help" }
  | { readonly command: "version" };

export class UsageError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "UsageError";
  }
}

export const USAGE = `quorum-lab: learn, practise and rehearse etcd on a real cluster on this machine

  quorum-lab [start] [--port N] [--lab DIR|NAME] [--members N] [--drills DIR] [--no-open] [--browser]
      opens the lab in a browser; Ctrl-C ends every process it started
      --publish [ADDRESS:]PORT:HOST:HOSTPORT lets other machines reach a host of this lab, as 12379:m1:2379 does; may be given again
  quorum-lab open FILE [--port N] [--no-open]
      opens a recording that somebody saved, without a cluster; start --open FILE is the same
  quorum-lab sh [--lab DIR|NAME] [--members N] [--host m1] (FILE | -c 'LINE')
      runs a script in the shell of a host, on a fresh lab or on the one in DIR; FILE may be - for standard input
${LAB_USAGE}  quorum-lab drill list [--json]
      the drills, with what you have done so far
  quorum-lab drill show NAME [--seed N]
      the task of a drill, without starting it
  quorum-lab drill run NAME [--seed N] [--solution reference|correct-1|wrong-1|FILE] [--report FILE] [--json]
      a drill on a lab of its own: by hand in this terminal, or by a script; exits with 0 when it is passed
  quorum-lab drill lint [NAME...]
      says what in a drill's folder is not as its format says
  quorum-lab drill progress [--json], drill overview FILE... [--report FILE]
      your record; and an overview over the records of many learners
  quorum-lab exam [--tasks N] [--level N] [--topic ${DRILL_TOPICS.join("|")}] [--seed N] [--json]
      drills up to a level on one clock, without hints, marked at the end; exits with 0 when it is passed
      --drills DIR takes the drills of another folder
`;

const text = { type: "string" } as const;
const plain = { type: "boolean" } as const;
const OPTIONS = {
  lab: text,
  members: text,
  host: text,
  port: text,
  line: { ...text, short: "c" },
  drills: text,
  solution: text,
  seed: text,
  report: text,
  tasks: text,
  level: text,
  topic: text,
  open: text,
  publish: { ...text, multiple: true },
  "no-open": plain,
  browser: plain,
  help: { ...plain, short: "h" },
  version: plain,
  json: plain,
  ...LAB_OPTIONS,
} as const;

type Values = ReturnType<typeof parse>["values"];

function parse(argv: readonly string[]) {
  try {
    return parseArgs({ args: [...argv], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    // what follows the first sentence is about words that begin with a dash
    throw new UsageError((error as Error).message.split(". ")[0]!);
  }
}

/** The words that are neither options nor their values, also among options that this program does not know. */
export function plainWords(argv: readonly string[]): string[] {
  return parseArgs({ args: [...argv], options: OPTIONS, strict: false }).positionals;
}

/** @throws UsageError */
export function readArguments(argv: readonly string[]): Arguments {
  const { values, positionals } = parse(argv);
  if (values.help === true) return { command: "help" };
  if (values.version === true) return { command: "version" };
  const [verb = "start", ...rest] = positionals;
  const published = (values.publish ?? []).map(publishedPort);
  if (published.length > 0 && (verb !== "start" || values.open !== undefined))
    throw new UsageError("--publish belongs to quorum-lab start");
  if (verb === "lab") return labArguments(rest, values, { fail, count: wholeNumber });
  for (const name of Object.keys(LAB_OPTIONS))
    if (name !== "labs" && name in values) fail(`--${name} belongs to quorum-lab lab`);
  if (verb === "exam") return examArguments(rest, values);
  for (const name of ["tasks", "level", "topic"]) if (name in values) fail(`--${name} belongs to quorum-lab exam`);
  const members = wholeNumber("members", values.members, 3, 1, 9);
  const { lab, labs: library } = values;
  if (verb === "sh") {
    const { line } = values;
    const file = rest[0];
    if ((line === undefined) === (file === undefined) || rest.length > 1)
      throw new UsageError("sh takes a FILE or -c 'LINE'");
    return {
      command: "sh",
      lab,
      library,
      members,
      host: values.host ?? "m1",
      script: line === undefined ? { file: file! } : { line },
    };
  }
  if (verb === "drill") return drillArguments(rest, values);
  const port = wholeNumber("port", values.port, 0, 0, 65535);
  const recording =
    verb === "open"
      ? rest
      : values.open !== undefined && verb === "start" && rest.length === 0
        ? [values.open]
        : undefined;
  if (recording !== undefined) {
    const [file] = recording;
    if (file === undefined || recording.length > 1) throw new UsageError("open takes the FILE of a recording");
    return { command: "open", file, port, open: values["no-open"] !== true };
  }
  if (verb !== "start" || rest.length > 0) throw new UsageError(`unknown command ${[verb, ...rest].join(" ")}`);
  if (values.line !== undefined || values.host !== undefined)
    fail(`${values.host === undefined ? "-c" : "--host"} belongs to quorum-lab sh`);
  return {
    command: "serve",
    lab,
    library,
    members,
    drills: values.drills,
    port,
    open: values["no-open"] !== true,
    published,
  };
}

function publishedPort(text: string): PublishedPort {
  const port = readPublishedPort(text);
  if (port === undefined) throw new UsageError(`--publish takes [ADDRESS:]PORT:HOST:HOSTPORT, not ${text}`);
  return port;
}

function fail(message: string): never {
  throw new UsageError(message);
}

const DRILL_VERBS = ["list", "show", "run", "lint", "progress", "overview"] as const;

function drillArguments(words: readonly string[], values: Values): DrillArguments {
  const [given = "list", ...names] = words;
  const verb = DRILL_VERBS.find((one) => one === given);
  if (verb === undefined) throw new UsageError(`drill takes one of ${DRILL_VERBS.join(", ")}`);
  if ((verb === "run" || verb === "show") && names.length !== 1)
    throw new UsageError(`drill ${verb} takes the name of one drill`);
  if ((verb === "list" || verb === "progress") && names.length > 0)
    throw new UsageError(`drill ${verb} takes no names`);
  if (verb === "overview" && names.length === 0)
    throw new UsageError("drill overview takes the records of learners, such as drills.json");
  const seed = values.seed === undefined ? undefined : wholeNumber("seed", values.seed, 1, 0, 4_294_967_295);
  return {
    command: "drill",
    verb,
    names,
    library: values.drills,
    solution: values.solution,
    seed,
    json: values.json === true,
    report: values.report,
  };
}

function examArguments(words: readonly string[], values: Values): ExamArguments {
  if (words.length > 0) fail("exam takes no names");
  const { solution } = values;
  if (solution !== undefined && solution !== "reference") return fail("--solution of an exam is reference");
  const topic =
    values.topic === undefined
      ? ""
      : (DRILL_TOPICS.find((one) => one === values.topic) ?? fail(`--topic is one of ${DRILL_TOPICS.join(", ")}`));
  const wish = {
    tasks: wholeNumber("tasks", values.tasks, 5, 1, EXAM_TASKS_MAX),
    level: wholeNumber("level", values.level, 3, 1, 5),
    topic,
    seed: wholeNumber("seed", values.seed, 0, 1, 4_294_967_295),
  } as const;
  return { command: "exam", wish, library: values.drills, solution, json: values.json === true };
}

/** What stands behind an option; `initial` where it was not given. */
function wholeNumber(name: string, given: string | undefined, initial: number, min: number, max: number): number {
  if (given === undefined) return initial;
  const value = Number(given);
  return /^\d+$/.test(given) && value >= min && value <= max
    ? value
    : fail(`--${name} is a whole number from ${min} to ${max}`);
}
