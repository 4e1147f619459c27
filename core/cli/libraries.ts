/** The drills and lessons that the user has, and the record of their results. */
import { userInfo } from "node:os";
import { join } from "node:path";
import { outlinesOf } from "../classroom/class-outlines.ts";
import { ClassStore, type OwnMaterial } from "../classroom/class-store.ts";
import type { ClassOutline } from "../contract/classroom/state.ts";
import { DrillLibrary } from "../drills/index.ts";
import type { RecordFile } from "../drills/progress.ts";
import { LessonLibrary } from "../lessons/library.ts";
import { classesDirectory, distDirectory, progressFile } from "./directories.ts";

/** The directories of `--drills` and `--lessons`. */
export interface GivenMaterial {
  readonly drills?: string | undefined;
  readonly lessons?: string | undefined;
}

export function classStore(): ClassStore {
  return new ClassStore(classesDirectory());
}

/** `--drills` replaces the built-in drills. `--lessons` adds to the built-in lessons, and takes precedence. */
export function ownMaterial({ drills, lessons }: GivenMaterial, dist = distDirectory()): OwnMaterial {
  return {
    drill: [drills ?? join(dist, "drills")],
    lesson: [...(lessons === undefined ? [] : [lessons]), join(dist, "lessons")],
  };
}

/** @param drills the directory of `--drills` */
export function drillLibrary(drills: string | undefined, dist = distDirectory()): DrillLibrary {
  return new DrillLibrary(
    ownMaterial({ drills }, dist).drill[0]!,
    () => classStore().directories("drill"),
    join(dist, "drills"),
  );
}

/** @param lessons the directory of `--lessons` */
export function lessonLibrary(lessons: string | undefined, dist = distDirectory()): LessonLibrary {
  const [first, ...others] = ownMaterial({ lessons }, dist).lesson;
  return new LessonLibrary(first!, () => [...others, ...classStore().directories("lesson")], join(dist, "lessons"));
}

export function addedClasses(): ClassOutline[] {
  return outlinesOf(classStore().list(ownMaterial({})), drillLibrary(undefined), lessonLibrary(undefined));
}

export function learnerRecord(): RecordFile {
  return { file: progressFile(), learner: userInfo().username };
}
