/** quorum-lab drill new, drill lint, lesson new and lesson lint. */
import { dirname, join } from "node:path";
import { plural } from "../base/text/numbers.ts";
import { exampleDrill, writeExample } from "../classroom/examples.ts";
import { problemLine } from "../drills/format/drill.ts";
import type { DrillLibrary } from "../drills/format/library.ts";
import { isPath, type Kind, Material } from "../drills/format/material.ts";
import { exampleLesson } from "../lessons/example.ts";
import type { LessonLibrary } from "../lessons/library.ts";
import type { LessonArguments } from "./class-arguments.ts";
import { lessonLibrary } from "./libraries.ts";
import { ProgressLine } from "./progress-line.ts";
import { reportingClassErrors } from "./run-class.ts";
import { isIncidentPath, type Selection, selectMaterial } from "./select-material.ts";
import { asPath, pathArgument } from "./suggested-commands.ts";

export function runLesson({ verb, names, library }: LessonArguments): Promise<number> {
  return reportingClassErrors(() => {
    if (verb === "lint") return lint("lesson", lessonLibrary(library), { names, library });
    const directory = directoryFor(names[0]!, library ?? "lessons");
    writeExample(directory, exampleLesson);
    process.stdout.write(`Wrote ${directory}. To validate it, test its steps and try it:
  quorum-lab lesson lint ${pathArgument(asPath(directory))}
  quorum-lab lesson test ${pathArgument(asPath(directory))}
  quorum-lab --lessons ${pathArgument(dirname(directory))}\n`);
    return 0;
  });
}

export function newDrill(name: string, library: string | undefined): Promise<number> {
  return reportingClassErrors(() => {
    const directory = directoryFor(name, library ?? "drills");
    writeExample(directory, exampleDrill);
    process.stdout.write(`Wrote ${directory}. To validate it, test its solutions and try it:
  quorum-lab drill lint ${pathArgument(asPath(directory))}
  quorum-lab drill test ${pathArgument(asPath(directory))}
  quorum-lab --drills ${pathArgument(dirname(directory))}\n`);
    return 0;
  });
}

/** As for the other verbs, a name with a slash is a path. */
const directoryFor = (name: string, library: string): string => (isPath(name) ? name : join(library, name));

/** @returns the exit code */
export function lint(kind: Kind, library: DrillLibrary | LessonLibrary, given: Selection): number {
  const selected = selectMaterial(kind, library, given);
  const all = selected ?? new Material(kind, library.directory).names();
  let [count, incidents] = [0, 0];
  const progress = new ProgressLine();
  for (const [at, name] of all.entries()) {
    progress.show("Validating", at, all.length);
    const isIncident = "incidents" in library && isIncidentPath(name);
    if (isIncident) incidents++;
    for (const problem of (isIncident ? library.incidents : library).lint(name)) {
      count++;
      progress.clear();
      process.stdout.write(`${problemLine(name, problem)}\n`);
    }
  }
  progress.clear();
  const others = all.length - incidents;
  const valid = [
    ...(others > 0 || incidents === 0 ? [plural(others, selected === undefined ? `built-in ${kind}` : kind)] : []),
    ...(incidents > 0 ? [plural(incidents, "incident")] : []),
  ].join(" and ");
  process.stdout.write(
    count === 0 ? `${valid} ${all.length === 1 ? "is" : "are"} valid\n` : `${plural(count, "problem")}\n`,
  );
  return count === 0 ? 0 : 1;
}
