/** quorum-lab drill: drills without the UI. */
import { randomInt } from "node:crypto";
import { userInfo } from "node:os";
import { SELF_TEST_ADVICE } from "../contract/self-test/report.ts";
import {
  best,
  debriefDocument,
  DrillFormatError,
  type DrillLibrary,
  type DrillRun,
  DrillSetupError,
  listedChecksOf,
  ProgressError,
  readProgress,
  ResultStore,
  seedForLearner,
  SOLUTION_NAME,
  solutionOf,
  toMarkdown,
} from "../drills/index.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { classesOf } from "../classroom/class-outlines.ts";
import { overview } from "../classroom/overview.ts";
import { readResultFiles } from "../classroom/results-file.ts";
import { learnersOf } from "../classroom/roster.ts";
import { type ClassOutline, OVERVIEW_FORMATS } from "../contract/classroom/state.ts";
import { SETUP_STEPS, type SetupStep } from "../contract/drills/state.ts";
import type { Progress } from "../drills/progress.ts";
import type { DebriefOptions } from "../drills/run/debrief.ts";
import { CapturingTerminal, type ShellTerminal } from "../userland/terminal.ts";
import type { DrillArguments, DrillTestArguments } from "./arguments.ts";
import { table } from "./backup/table.ts";
import { progressFile } from "./directories.ts";
import { showResults } from "./drill-results.ts";
import { runInteractively } from "./drill-shell.ts";
import { formatOf } from "./file-format.ts";
import { isInterrupted } from "./interruption.ts";
import { Keyboard } from "./keyboard.ts";
import { addedClasses, drillLibrary, drillNamed, learnerRecord, lessonLibrary } from "./libraries.ts";
import { nameAdvice } from "./name-advice.ts";
import { checkOutputFile, writeOutputFile } from "./output-file.ts";
import { lint, newDrill } from "./run-authoring.ts";
import { testDrills } from "./run-drill-test.ts";
import { readScript } from "./script-file.ts";
import { stageLine } from "./stage-line.ts";
import { drillRunArguments } from "./suggested-commands.ts";
import { DEBRIEF, OVERVIEW, reportFormatOf } from "./training-outputs.ts";
import { tryWriting } from "./try-writing.ts";
import { gradeWithProgress, withDrill } from "./with-drill.ts";

export const SEEDS = 1_000_000;

/** @returns 0, or 1 if a drill was not passed or a drill directory is invalid */
export async function runDrill(args: DrillArguments, version: string, signal: AbortSignal): Promise<number> {
  const code = await reportingErrors(() => perform(args, version, signal));
  if (code === 1 && ["show", "run"].includes(args.verb))
    for (const name of args.names) process.stderr.write(nameAdvice("drill", drillLibrary(args.library), name));
  return code;
}

export function runDrillTest(args: DrillTestArguments, version: string, signal: AbortSignal): Promise<number> {
  return reportingErrors(() => testDrills(args, version, signal));
}

/** Prints an expected drill error as one line, and returns exit code 1. */
export async function reportingErrors(action: () => Promise<number> | number): Promise<number> {
  try {
    return await action();
  } catch (error) {
    if (!(
      error instanceof DrillFormatError ||
      error instanceof DrillSetupError ||
      error instanceof ProgressError ||
      error instanceof RangeError
    ))
      throw error;
    process.stderr.write(`${error.message}\n`);
    if (error instanceof DrillSetupError) process.stderr.write(`${SELF_TEST_ADVICE}\n`);
    return 1;
  }
}

function perform(args: DrillArguments, version: string, signal: AbortSignal): Promise<number> | number {
  const library = drillLibrary(args.library);
  switch (args.verb) {
    case "list":
      return list(library, args.json);
    case "new":
      return newDrill(args.names[0]!, args.library);
    case "lint":
      return lint("drill", library, args);
    case "show": {
      const named = drillNamed(args.names[0]!, args.library);
      const drill = named.library.read(named.name, args.seed ?? 1, undefined, named.incidents);
      const checks = listedChecksOf(drill).map(({ name }) => name);
      process.stdout.write(
        `${drill.title}\nlevel ${drill.level}, about ${drill.minutes} minutes, ${drill.hosts} ${drill.flavour} ${drill.hosts === 1 ? "host" : "hosts"}\n\n${drill.why}\n\n${drill.task}\n\n${checks.map((name) => `[ ] ${name}\n`).join("")}`,
      );
      return 0;
    }
    case "progress":
      process.stdout.write(
        args.json
          ? `${JSON.stringify(progress(), null, 1)}\n`
          : overview([progress()], library.names(), "markdown", course(), undefined, library.incidents.onCall()),
      );
      return 0;
    case "results":
      return showResults(library, args);
    case "overview":
      return writeOverview(library, args, signal);
    case "run":
      return run(args, version, signal);
  }
}

const course = (): string[] => lessonLibrary(undefined).orderedNames();
const progress = () => readProgress(progressFile(), userInfo().username);

function list(library: DrillLibrary, json: boolean): number {
  const known = progress();
  const { drills, invalid } = library.readAll();
  for (const { name, problem } of invalid)
    process.stderr.write(`${name} is not listed, because it is invalid:\n${problem}\n`);
  // the list is incomplete
  const code = invalid.length === 0 ? 0 : 1;
  drills.sort((a, b) => a.level - b.level || a.minutes - b.minutes || (a.name < b.name ? -1 : 1));
  if (json) {
    process.stdout.write(
      `${JSON.stringify(
        drills.map(({ name, title, level, minutes, flavour, hosts, solutions }) => ({
          name,
          title,
          level,
          minutes,
          flavour,
          hosts,
          solutions: solutions.map((one) => one.name),
          best: best(known, name) ?? null,
        })),
        null,
        1,
      )}\n`,
    );
    return code;
  }
  const rows = drills.map(({ name, level, minutes, flavour, title }) => {
    const top = best(known, name);
    const result = top === undefined ? "" : ` (${top.passed ? "passed" : "not passed"}, ${top.points} points)`;
    return [name, `level ${level}`, `${String(minutes).padStart(3)} min`, flavour, title + result];
  });
  process.stdout.write(table(rows, [], 2));
  return code;
}

/** A file that cannot be read is named, and the others still count. @returns 1 if there is such a file */
async function writeOverview(library: DrillLibrary, args: DrillArguments, signal: AbortSignal): Promise<number> {
  if (args.report !== undefined) checkOutputFile(args.report, OVERVIEW, RangeError);
  const { records, problems } = await readResultFiles(args.names);
  for (const problem of problems) process.stderr.write(`${problem}\n`);
  if (records.length === 0 && problems.length > 0) return 1;
  const format = formatOf(args.report ?? "", OVERVIEW_FORMATS) ?? (args.json ? "json" : "markdown");
  const text = overview(
    records,
    library.names(),
    format,
    course(),
    args.class === undefined ? undefined : findClass(args.class, records),
    library.incidents.onCall(),
  );
  if (await isInterrupted(signal)) return 130;
  if (args.report === undefined) process.stdout.write(text);
  else if (!tryWriting(args.report, (file) => writeOutputFile(file, text))) return 1;
  return problems.length === 0 ? 0 : 1;
}

/** @throws RangeError */
function findClass(name: string, records: readonly Progress[]): ClassOutline {
  const classes = classesOf(learnersOf(records), addedClasses());
  const found = classes.find((one) => one.name === name);
  if (found !== undefined) return found;
  const others = classes.length === 0 ? "" : `; they have results of ${classes.map((one) => one.name).join(", ")}`;
  throw new RangeError(`these files have no results of a class named ${plainLine(name)}${others}`);
}

async function run(args: DrillArguments, version: string, signal: AbortSignal): Promise<number> {
  const given = args.names[0]!;
  const named = drillNamed(given, args.library);
  const { library, name, incidents } = named;
  const seed = args.seed ?? seedForLearner(library, name, learnerRecord(), randomInt(1, SEEDS));
  const keyboard = args.solution === undefined && process.stdin.isTTY === true ? new Keyboard() : undefined;
  // Report an invalid drill before a lab is created.
  const sample = library.read(name, seed, undefined, incidents);
  if (args.report !== undefined) checkOutputFile(args.report, DEBRIEF, RangeError);
  if (!args.json) process.stdout.write(`${sample.title}: preparing the lab (seed ${seed})\n`);
  const options: DebriefOptions = {
    runArguments: (one) => drillRunArguments(one === sample.name ? given : one, args.library),
  };
  const onStep = (step: SetupStep): void => void (args.json || process.stdout.write(stageLine(SETUP_STEPS[step])));
  const code = await withDrill({ ...named, seed, version, onStep }, signal, async (drill) => {
    const report =
      keyboard !== undefined
        ? await runInteractively(drill, keyboard, signal)
        : await solveWithScript(drill, args, signal).then(() => gradeWithProgress(drill, args.solution ?? "", signal));
    if (report === undefined) return 130;
    const isSaved =
      args.solution !== undefined ||
      tryWriting(progressFile(), () => new ResultStore(learnerRecord()).addAttempt(report));
    const isReported =
      args.report === undefined ||
      tryWriting(args.report, (file) => writeOutputFile(file, debriefDocument(report, reportFormatOf(file), options)));
    process.stdout.write(args.json ? `${JSON.stringify(report)}\n` : `\n${toMarkdown(report, options)}`);
    return report.passed && isSaved && isReported ? 0 : 1;
  });
  return code ?? 130;
}

/** Runs a solution, unless the signal interrupts it: one of the drill's own by name, a file, or standard input. */
export async function solveWithScript(
  drill: DrillRun,
  args: Pick<DrillArguments, "solution" | "json">,
  signal: AbortSignal,
): Promise<void> {
  const { solution } = args;
  const known = solution !== undefined && SOLUTION_NAME.test(solution);
  const script = known ? solutionOf(drill.drill, solution).script : await readScript(solution ?? "-", signal);
  if (script === undefined) return;
  const quiet = new CapturingTerminal();
  const terminal: ShellTerminal = args.json
    ? quiet
    : {
        isTerminal: false,
        columns: 80,
        input: quiet.input,
        out: (data) => void process.stdout.write(data),
        err: (data) => void process.stderr.write(data),
      };
  await drill.solve(script, terminal, signal);
  // The output so far is the only diagnostic there is.
  if (signal.aborted) process.stderr.write(Buffer.concat([quiet.stdout, quiet.stderr]));
}
