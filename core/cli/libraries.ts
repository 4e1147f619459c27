/** The drills and lessons that the user has, and the record of their results. */
import { userInfo } from "node:os";
import { join } from "node:path";
import { DrillLibrary } from "../drills/index.ts";
import type { RecordFile } from "../drills/progress.ts";
import { LessonLibrary } from "../lessons/library.ts";
import { distDirectory, progressFile } from "./directories.ts";

/** @param given the directory of `--drills`, which replaces the built-in drills */
export function drillLibrary(given: string | undefined, dist = distDirectory()): DrillLibrary {
  return new DrillLibrary(given ?? join(dist, "drills"));
}

export function lessonLibrary(dist = distDirectory()): LessonLibrary {
  return new LessonLibrary(join(dist, "lessons"));
}

export function learnerRecord(): RecordFile {
  return { file: progressFile(), learner: userInfo().username };
}
