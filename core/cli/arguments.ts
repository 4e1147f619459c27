/** The command line of quorum-lab. */
import { parseArgs } from "node:util";
import { type PublishedPort, readPublishedPort } from "../lab/published-ports.ts";
import { LAB_OPTIONS, LAB_USAGE, labArguments, type LabArguments } from "./lab-arguments.ts";
import {
  CLASS_USAGE,
  classArguments,
  type ClassArguments,
  type LessonArguments,
  lessonArguments,
} from "./class-arguments.ts";
import { EXAM_OPTIONS, EXAM_USAGE, examArguments, type ExamArguments } from "./exam-arguments.ts";

export interface ShArguments {
  readonly command: "sh";
  /** A directory, or the name of a lab in the library. Undefined: a temporary lab. */
  readonly lab: string | undefined;
  readonly library: string | undefined;
  readonly members: number;
  readonly host: string;
  readonly script: { readonly file: string } | { readonly line: string };
}

export interface ServeArguments {
  readonly command: "serve";
  /** A directory, or the name of a lab in the library. Undefined: the default lab. */
  readonly lab: string | undefined;
  /** Undefined: the library in the user's data directory. */
  readonly library: string | undefined;
  readonly members: number;
  /** A directory of drills. Undefined: the built-in drills. */
  readonly drills: string | undefined;
  /** A directory of lessons, which are added to the built-in ones. */
  readonly lessons?: string | undefined;
  /** 0: any */
  readonly port: number;
  readonly open: boolean;
  /** Ports of this computer that are forwarded into the lab. */
  readonly published: readonly PublishedPort[];
}

/** Opens a recording in the UI without a cluster, or a backup or a class next to a lab. */
export interface OpenArguments extends Omit<ServeArguments, "command"> {
  readonly command: "open";
  readonly file: string;
}

export type DrillVerb = (typeof DRILL_VERBS)[number];

export interface DrillArguments {
  readonly command: "drill";
  readonly verb: DrillVerb;
  /** drills for new, lint, show and run; files for overview */
  readonly names: readonly string[];
  /** A directory of drills. Undefined: the built-in drills. */
  readonly library: string | undefined;
  /** reference, wrong-1, ..., or a file. Undefined: interactive. */
  readonly solution: string | undefined;
  readonly seed: number | undefined;
  readonly json: boolean;
  /** File for the debrief: .md, .html or .json by its extension. An overview can also be .csv. */
  readonly report: string | undefined;
}

export interface InfoArguments {
  readonly command: "info";
  readonly library: string | undefined;
  readonly json: boolean;
}

export type Arguments =
  | InfoArguments
  | ExamArguments
  | ShArguments
  | ServeArguments
  | OpenArguments
  | DrillArguments
  | ClassArguments
  | LessonArguments
  | LabArguments
  /** Its subcommands have options of their own; see backup/index.ts. */
  | { readonly command: "backup"; readonly argv: readonly string[] }
  /** It has etcdctl's options; see check/arguments.ts. */
  | { readonly command: "check"; readonly argv: readonly string[] }
  | { readonly command: "help" }
  | { readonly command: "version" };

export class UsageError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "UsageError";
  }
}

export const USAGE = `quorum-lab: learn, practice and rehearse etcd operations on a simulated cluster

  quorum-lab [start] [--port N] [--lab DIR|NAME] [--members N] [--drills DIR] [--lessons DIR] [--no-open] [--browser]
      Start a lab and open it in a browser. Ctrl-C stops all its processes.
      --publish [ADDRESS:]PORT:HOST:HOSTPORT makes a port of a lab host reachable from other computers,
      for example 12379:m1:2379. Can be repeated.
  quorum-lab open FILE [--port N] [--no-open]
      Open an etcd backup in the Backups view, a recording or a class. Same as start --open FILE.
  quorum-lab sh [--lab DIR|NAME] [--members N] [--host m1] (FILE | -c 'LINE')
      Run a script on a host of a temporary lab, or of the lab given by --lab. FILE can be - for standard input.
${LAB_USAGE}  quorum-lab drill list [--json]
      List the drills and your best results.
  quorum-lab drill show NAME [--seed N]
      Print a drill's task without starting it.
  quorum-lab drill run NAME [--seed N] [--solution reference|correct-1|wrong-1|FILE] [--report FILE] [--json]
      Run a drill in its own lab, interactively or with a solution script. Exits with 0 if it is passed.
  quorum-lab drill new NAME, drill lint [NAME...], lesson new NAME, lesson lint [NAME...]
      Write a working example to drills/NAME or lessons/NAME, or validate. --drills DIR replaces the built-in
      drills, and --lessons DIR adds lessons.
  quorum-lab drill progress [--json], drill overview FILE... [--report FILE]
      Show your progress, or summarize the results of several learners.
${EXAM_USAGE}${CLASS_USAGE}  quorum-lab backup check|size|get|extract|diff|serve FILE ...
      Check your own etcd backup, see what fills it, and get objects back from it. See quorum-lab backup --help.
  quorum-lab check --endpoints URLS [--cacert FILE --cert FILE --key FILE] [--cluster] [--json]
      Check your own running etcd cluster, without changing its data. See quorum-lab check --help.
  quorum-lab info [--json]
      Print the versions, the platform and the directories, for a bug report.
  quorum-lab --version
      Print the version and the commit it was built from.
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
  lessons: text,
  name: text,
  solution: text,
  seed: text,
  report: text,
  open: text,
  publish: { ...text, multiple: true },
  "no-open": plain,
  browser: plain,
  help: { ...plain, short: "h" },
  version: plain,
  json: plain,
  ...LAB_OPTIONS,
  ...EXAM_OPTIONS,
} as const;

type Values = ReturnType<typeof parse>["values"];

function parse(argv: readonly string[]) {
  try {
    return parseArgs({ args: [...argv], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    // The rest of Node's message is about arguments that begin with a dash.
    throw new UsageError((error as Error).message.split(". ")[0]!);
  }
}

/** The positional arguments, even among options that this program does not know. */
export function positionalArguments(argv: readonly string[]): string[] {
  return parseArgs({ args: [...argv], options: OPTIONS, strict: false }).positionals;
}

/** @throws UsageError */
export function readArguments(argv: readonly string[]): Arguments {
  if (argv[0] === "backup") return { command: "backup", argv: argv.slice(1) };
  if (argv[0] === "check") return { command: "check", argv: argv.slice(1) };
  const { values, positionals } = parse(argv);
  if (values.help === true) return { command: "help" };
  if (values.version === true) return { command: "version" };
  const [verb = "start", ...rest] = positionals;
  const published = (values.publish ?? []).map(publishedPort);
  if (published.length > 0 && (verb !== "start" || values.open !== undefined))
    throw new UsageError("--publish applies only to quorum-lab start");
  if (verb === "info") return infoArguments(rest, values);
  if (verb === "class") return classArguments(rest, values, fail);
  if (values.name !== undefined) fail("--name applies only to quorum-lab class export");
  if (verb === "lab") return labArguments(rest, values, { fail, count: wholeNumber });
  for (const name of Object.keys(LAB_OPTIONS))
    if (name !== "labs" && name in values) fail(`--${name} applies only to quorum-lab lab`);
  if (verb === "exam") return examArguments(rest, values, { fail, count: wholeNumber });
  for (const name of Object.keys(EXAM_OPTIONS))
    if (name in values) fail(`--${name} applies only to quorum-lab exam${name === "kubernetes" ? " and lab" : ""}`);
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
  if (verb === "lesson") return lessonArguments(rest, values, fail);
  const port = wholeNumber("port", values.port, 0, 0, 65535);
  const { drills, lessons } = values;
  const served = { lab, library, members, drills, lessons, port, open: values["no-open"] !== true, published };
  const files =
    verb === "open"
      ? rest
      : values.open !== undefined && verb === "start" && rest.length === 0
        ? [values.open]
        : undefined;
  if (files !== undefined) {
    const [file] = files;
    if (file === undefined || files.length > 1)
      throw new UsageError("open takes the FILE of a backup, a recording or a class");
    return { command: "open", file, ...served };
  }
  if (verb !== "start" || rest.length > 0) throw new UsageError(`unknown command ${[verb, ...rest].join(" ")}`);
  if (values.line !== undefined || values.host !== undefined)
    fail(`${values.host === undefined ? "-c" : "--host"} applies only to quorum-lab sh`);
  return { command: "serve", ...served };
}

function publishedPort(text: string): PublishedPort {
  const port = readPublishedPort(text);
  if (port === undefined) throw new UsageError(`--publish takes [ADDRESS:]PORT:HOST:HOSTPORT, not ${text}`);
  return port;
}

function fail(message: string): never {
  throw new UsageError(message);
}

function infoArguments(words: readonly string[], { json, labs, ...others }: Values): InfoArguments {
  if (words.length > 0 || Object.keys(others).length > 0) fail("info takes only --json and --labs DIR");
  return { command: "info", library: labs, json: json === true };
}

const DRILL_VERBS = ["list", "show", "run", "new", "lint", "progress", "overview"] as const;

function drillArguments(words: readonly string[], values: Values): DrillArguments {
  const [given = "list", ...names] = words;
  const verb = DRILL_VERBS.find((one) => one === given);
  if (verb === undefined) throw new UsageError(`drill takes one of ${DRILL_VERBS.join(", ")}`);
  if ((verb === "run" || verb === "show" || verb === "new") && names.length !== 1)
    throw new UsageError(`drill ${verb} takes the name of one drill`);
  if ((verb === "list" || verb === "progress") && names.length > 0)
    throw new UsageError(`drill ${verb} takes no names`);
  if (verb === "overview" && names.length === 0)
    throw new UsageError("drill overview takes the files that learners have exported");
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

/** An option's value, or `initial` if it was not given. */
function wholeNumber(name: string, given: string | undefined, initial: number, min: number, max: number): number {
  if (given === undefined) return initial;
  const value = Number(given);
  return /^\d+$/.test(given) && value >= min && value <= max
    ? value
    : fail(`--${name} must be an integer from ${min} to ${max}`);
}
