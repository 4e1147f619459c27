/** quorum-lab class: writes, packs and manages classes, and exports a learner's results. */
import { existsSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline/promises";
import { goError } from "../base/platform/errno-text.ts";
import { plural } from "../base/text/numbers.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { chosenName, exportResults } from "../classroom/learner.ts";
import { numberedLesson } from "../classroom/lesson-numbers.ts";
import { ClassError } from "../classroom/manifest.ts";
import { CLASS_EXTENSION, type ClassView } from "../contract/classroom/state.ts";
import { DrillFormatError, ProgressError } from "../drills/index.ts";
import type { ClassArguments } from "./class-arguments.ts";
import {
  addedClasses,
  classStore,
  type GivenMaterial,
  learnerRecord,
  lessonLibrary,
  ownMaterial,
} from "./libraries.ts";
import { checkOutputFile, type OutputKind, reportKept, writeOutputFile } from "./output-file.ts";
import { withProgress } from "./progress-line.ts";
import { asPath, pathArgument } from "./suggested-commands.ts";
import { RESULTS } from "./training-outputs.ts";

/** Enough to decompress the name of the first entry. */
const CLASS_HEAD_BYTES = 4096;

const refusal = (message: string): ClassError => new ClassError(message);
const say = (line: string): void => void process.stdout.write(`${line}\n`);

export function runClass(args: ClassArguments, version: string, signal: AbortSignal): Promise<number> {
  return reportingClassErrors(async () => {
    await perform(args, version, signal);
    return 0;
  }).catch((error: unknown) => {
    if (signal.aborted) return 130;
    throw error;
  });
}

/** Prints an expected error without a stack trace, and returns exit code 1. */
export async function reportingClassErrors(action: () => Promise<number> | number): Promise<number> {
  try {
    return await action();
  } catch (error) {
    if (!(error instanceof ClassError || error instanceof ProgressError || error instanceof DrillFormatError))
      throw error;
    process.stderr.write(`${error.message.split("\n").map(plainLine).join("\n")}\n`);
    return 1;
  }
}

async function perform(args: ClassArguments, version: string, signal: AbortSignal): Promise<void> {
  const [first = "", second] = args.operands;
  switch (args.verb) {
    case "new":
      (await import("../classroom/examples.ts")).writeExampleClass(first);
      return say(`Wrote ${first}, with a lesson and a drill. Edit them and its class.yaml. To test the drill and pack the class:
  quorum-lab drill test ${pathArgument(asPath(first))}
  quorum-lab class pack ${pathArgument(first)}`);
    case "pack":
      return pack(first, second, version, signal);
    case "add":
      await addClass(first, {}, signal);
      return;
    case "list":
      return list(classStore().list(ownMaterial({})), args.json);
    case "remove":
      classStore().remove(first);
      return say(`Removed the class ${first}. Your results and imported labs are kept.`);
    case "export":
      return exportTo(first, args.learner, signal);
  }
}

async function pack(directory: string, file: string | undefined, version: string, signal: AbortSignal): Promise<void> {
  const [{ readClassSource }, { writeClassFile }, { beginsAsClass }] = await Promise.all([
    import("../classroom/class-source.ts"),
    import("../classroom/class-file.ts"),
    import("../lab/index.ts"),
  ]);
  const { manifest, entries, contents } = await readClassSource(directory, ownMaterial({}), {
    packedAt: Date.now(),
    program: version,
  });
  const path = pathFor(file ?? "", `${manifest.name}${CLASS_EXTENSION}`);
  if (!path.endsWith(CLASS_EXTENSION)) throw new ClassError(`the name of a class file must end in ${CLASS_EXTENSION}`);
  const kind: OutputKind = {
    name: "the class",
    description: "a class file",
    isRenamed: true,
    recognizes: (head) => beginsAsClass(head.subarray(0, CLASS_HEAD_BYTES)),
  };
  checkOutputFile(path, kind, refusal);
  reportKept(path, await withProgress("Packing", () => writeClassFile(path, manifest, entries, signal)));
  say(`Wrote ${path}: ${contents}.`);
}

/** @param given a file, a directory or "" */
function pathFor(given: string, usualName: string): string {
  return isDirectory(given) ? join(given, usualName) : given;
}

function isDirectory(given: string): boolean {
  return given === "" || (existsSync(given) && statSync(given).isDirectory());
}

/** @returns the name of the class @throws ClassError, or a system error */
export async function addClass(file: string, given: GivenMaterial, signal?: AbortSignal): Promise<string> {
  const { added, replaced } = await withProgress("Unpacking", () =>
    classStore().add(file, ownMaterial(given), signal),
  ).catch((error: unknown) => {
    throw error instanceof ClassError ? new ClassError(`${file}: ${error.message}`, { cause: error }) : error;
  });
  say(`${replaced ? "Updated" : "Added"} the class "${added.title}".`);
  for (const { conflict } of [...added.lessons, ...added.drills, added.incidents])
    if (conflict !== "") process.stderr.write(`${conflict}.\n`);
  return added.name;
}

function list(classes: readonly ClassView[], json: boolean): void {
  if (json) return say(JSON.stringify(classes, null, 1));
  if (classes.length === 0) return say("You have no classes. Add one with quorum-lab class add FILE.");
  const course = lessonLibrary(undefined).orderedNames();
  for (const { name, title, problem, lessons, drills, incidents, labs, exam } of classes) {
    say(`${name}: ${problem === "" ? title : plainLine(problem)}`);
    const numbered = lessons
      .toSorted((a, b) => course.indexOf(a.name) - course.indexOf(b.name))
      .map((one) => (one.conflict === "" ? { ...one, name: numberedLesson(one.name, course) } : one));
    for (const [kind, items] of Object.entries({ lesson: numbered, drill: drills }))
      for (const item of items) say(`  ${kind.padEnd(6)}  ${item.name}${item.conflict && ` (${item.conflict})`}`);
    if (incidents.count > 0)
      say(`  ${plural(incidents.count, "incident")} for On call${incidents.conflict && ` (${incidents.conflict})`}`);
    for (const { path } of labs) say(`  lab     ${path}`);
    if (exam !== "") say(`  exam    ${exam}`);
  }
}

async function exportTo(given: string, learner: string | undefined, signal: AbortSignal): Promise<void> {
  // Before the name is asked for and stored. In a directory, the path depends on that name.
  if (given !== "-" && !isDirectory(given)) checkOutputFile(given, RESULTS, refusal);
  const record = learnerRecord();
  const chosen = learner ?? (chosenName(record) || (await askName(signal)));
  const { name, text } = exportResults(record, chosen, Date.now(), addedClasses());
  if (given === "-") return void process.stdout.write(text);
  const path = pathFor(given, name);
  if (path !== given) checkOutputFile(path, RESULTS, refusal);
  try {
    writeOutputFile(path, text);
  } catch (cause) {
    throw new ClassError(`${path} cannot be written: ${goError(cause)}`, { cause });
  }
  say(`Wrote the results of ${chosenName(record)} to ${resolve(path)}. Hand in this file.`);
}

async function askName(signal: AbortSignal): Promise<string> {
  if (process.stdin.isTTY !== true)
    throw new ClassError('your results need your name: run quorum-lab class export --name "YOUR NAME"');
  // Without `terminal`, Ctrl-C stays a signal.
  const lines = createInterface({ input: process.stdin, output: process.stderr, terminal: false });
  const ended = new Promise<string>((resolve) => lines.once("close", () => resolve("")));
  try {
    return await Promise.race([lines.question("Your name, as your teacher knows it: ", { signal }), ended]);
  } finally {
    lines.close();
  }
}
