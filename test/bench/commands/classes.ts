/** A teacher's commands, for a class of 30 and of 300 learners. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Attempt, Progress } from "../../../core/drills/progress.ts";
import type { Stopwatch } from "../stopwatch.ts";
import { times, Varied } from "./varied.ts";

const namesOf = (material: string): string[] =>
  readdirSync(new URL(`../../../dist/${material}`, import.meta.url)).filter((name) => !name.includes("."));

function recordOf(varied: Varied, drills: readonly string[], lessons: readonly string[]): Progress {
  const at = (): number => Date.UTC(2026, 0, 1) + varied.below(2 ** 31);
  const attempt = (): Attempt => {
    const failed = times(varied.below(3), () => varied.below(8)).map((n) => ({ id: `c${n}`, name: `Check ${n}` }));
    const result = { passed: failed.length === 0, points: varied.below(101), hints: varied.below(3), failed };
    const figures = { seconds: varied.below(1800), dangers: [], lost: 0, outageMs: varied.below(90_000) };
    return { drill: varied.oneOf(drills), seed: varied.below(1e6), at: at(), ...result, ...figures };
  };
  const questions = (): NonNullable<Progress["lessons"]>[number]["questions"] =>
    times(3, (n) => ({ id: `q${n}`, text: `Question ${n}`, correct: varied.below(4) > 0 }));
  return {
    version: 2,
    id: varied.name(),
    learner: varied.name(),
    attempts: times(5 + varied.below(150), attempt),
    lessons: times(varied.below(30), () => ({ lesson: varied.oneOf(lessons), at: at(), questions: questions() })),
  };
}

/** Creates a directory with a file for each learner. @returns their paths */
export function writeResults(directory: string, learners: number): string[] {
  const [varied, drills, lessons] = [new Varied(), namesOf("drills"), namesOf("lessons")];
  const files = times(learners, (number) => join(directory, `${number}.json`));
  mkdirSync(directory);
  for (const file of files) writeFileSync(file, JSON.stringify(recordOf(varied, drills, lessons)));
  return files;
}

export async function classes(watch: Stopwatch): Promise<void> {
  const [source, file] = [join(watch.directory, "course"), join(watch.directory, "course.qclass")];
  await watch.measure("class new, the example", { args: ["class", "new", source] });
  await watch.measure("class pack, the example", { args: ["class", "pack", source, file] });
  await watch.measure("class add, the example", { args: ["class", "add", file] });
  for (const learners of [30, 300]) {
    const results = join(watch.directory, `results-${learners}`);
    writeResults(results, learners);
    for (const format of ["html", "csv"])
      await watch.measure(`drill overview as ${format.toUpperCase()}, ${learners} learners`, {
        args: ["drill", "overview", results, "--report", `${results}.${format}`],
      });
  }
}
