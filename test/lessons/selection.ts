/** The built-in lessons, and those of them that a run plays. */
import { resolve } from "node:path";
import { LessonLibrary } from "../../core/lessons/library.ts";
import { inShard } from "../shard.ts";

export const library = new LessonLibrary(resolve("resources/lessons"));

/** In the order of the course. */
export const allLessons = (): string[] => library.readAll().lessons.map(({ name }) => name);

/** The lessons that LESSONS=all or LESSONS=name,name and SHARD=K/N select. @param byDefault stands in for LESSONS */
export function selectedLessons(byDefault: string): readonly string[] {
  const wanted = process.env["LESSONS"] ?? byDefault;
  return inShard(wanted === "all" ? allLessons() : wanted.split(","));
}
