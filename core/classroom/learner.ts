/** A learner's name, and the file of results that they hand in. */
import { plainLine } from "../base/text/plain-line.ts";
import { type ClassOutline, LEARNER_CHARS_MAX } from "../contract/classroom/state.ts";
import type { DrillFile } from "../contract/drills/state.ts";
import { readProgress, type RecordFile, saveName } from "../drills/progress.ts";
import { ClassError } from "./manifest.ts";

/** "" until the learner has chosen one: the name of an account, such as root, says little and may be private. */
export function chosenName({ file, learner }: RecordFile): string {
  const progress = readProgress(file, learner);
  return progress.namedAt === undefined ? "" : progress.learner;
}

/** Stores the name, and returns the record with the outlines of the learner's classes. @throws ClassError, ProgressError */
export function exportResults(
  record: RecordFile,
  given: string,
  now: number,
  classes: readonly ClassOutline[] = [],
): DrillFile {
  const name = plainLine(given).replace(/\s+/g, " ").trim().normalize();
  if (!/[\p{L}\p{N}]/u.test(name)) throw new ClassError("a name needs at least one letter or digit");
  if (name.length > LEARNER_CHARS_MAX) throw new ClassError(`a name can have at most ${LEARNER_CHARS_MAX} characters`);
  saveName(record, name, now);
  const progress = readProgress(record.file, name);
  const words = name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu)!;
  const stem = /^.{1,50}/u.exec(words.join("-"))![0];
  return {
    // With a part of the ID, so that the files of two learners with the same name fit in one directory.
    name: `results-${stem}-${progress.id!.replace(/\W/g, "").slice(0, 4)}.json`,
    type: "application/json",
    text: `${JSON.stringify({ ...progress, classes }, null, 1)}\n`,
  };
}
