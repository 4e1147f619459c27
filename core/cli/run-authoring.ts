/** quorum-lab drill new, drill lint, lesson new and lesson lint. */
import { dirname, join } from "node:path";
import { exampleDrill, writeExample } from "../classroom/examples.ts";
import { type Problem, problemLine } from "../drills/format/drill.ts";
import { type Kind, Material } from "../drills/format/material.ts";
import { exampleLesson } from "../lessons/example.ts";
import type { LessonArguments } from "./class-arguments.ts";
import { lessonLibrary } from "./libraries.ts";
import { nameAdvice } from "./name-advice.ts";
import { reportingClassErrors } from "./run-class.ts";

export async function runLesson({ verb, names, library }: LessonArguments): Promise<number> {
  const code = await reportingClassErrors(() => {
    if (verb === "lint") return lint("lesson", lessonLibrary(library), names);
    const directory = directoryFor(names[0]!, library ?? "lessons");
    writeExample(directory, exampleLesson);
    process.stdout.write(`Wrote ${directory}. To validate it and try it:
  quorum-lab lesson lint --lessons ${quoted(dirname(directory))}
  quorum-lab --lessons ${quoted(dirname(directory))}\n`);
    return 0;
  });
  if (code === 1 && verb === "lint")
    for (const name of names) process.stderr.write(nameAdvice("lesson", lessonLibrary(library), name));
  return code;
}

export function newDrill(name: string, library: string | undefined): Promise<number> {
  return reportingClassErrors(() => {
    const directory = directoryFor(name, library ?? "drills");
    writeExample(directory, exampleDrill);
    process.stdout.write(`Wrote ${directory}. To validate it, run its solution and try it:
  quorum-lab drill lint --drills ${quoted(dirname(directory))}
  quorum-lab drill run ${quoted(/[/\\]/.test(directory) ? directory : `./${directory}`)} --solution reference
  quorum-lab --drills ${quoted(dirname(directory))}\n`);
    return 0;
  });
}

/** As for the other verbs, a name with a slash is a path. */
const directoryFor = (name: string, library: string): string => (/[/\\]/.test(name) ? name : join(library, name));
const quoted = (path: string): string => (/^[\w./\\:-]+$/.test(path) ? path : `"${path}"`);

/** @param names none: all of the library's own directory, without those of classes @returns the exit code */
export function lint(
  kind: Kind,
  library: Material & { lint(name: string): Problem[] },
  names: readonly string[],
): number {
  const all = names.length > 0 ? names : new Material(kind, library.directory).names();
  let count = 0;
  for (const name of all) {
    for (const problem of library.lint(name)) {
      count++;
      process.stdout.write(`${problemLine(name, problem)}\n`);
    }
  }
  const sound = all.length === 1 ? `1 ${kind} is` : `${all.length} ${kind}s are`;
  process.stdout.write(count === 0 ? `${sound} valid\n` : `${count} ${count === 1 ? "problem" : "problems"}\n`);
  return count === 0 ? 0 : 1;
}
