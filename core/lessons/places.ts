/** Where the learner left each lesson, in one small file per lesson. */
import { createHash } from "node:crypto";
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { readVersionedJson } from "../base/platform/node/input-file.ts";
import { LaterFormatError } from "../base/platform/versioned-json.ts";
import { integer, listUpTo, textUpTo } from "../base/schema/fields.ts";
import type { Infer } from "../base/schema/validate.ts";
import type { Lesson } from "./format/lesson.ts";

export interface Place {
  /** The last page that the learner reached. */
  readonly page: number;
  /** The learner's choices on each page. */
  readonly answers: readonly (readonly number[])[];
  /** The first leader, so that the lesson names the same members again; "" if it is not known. */
  readonly leader: string;
}

export const BEGINNING: Place = { page: 0, answers: [], leader: "" };

const VERSION = 1;
const INDEX_MAX = 9999;
const schema = v.object({
  version: v.literal(VERSION),
  outline: textUpTo(64),
  page: integer(0, INDEX_MAX),
  answers: listUpTo(listUpTo(integer(0, INDEX_MAX), INDEX_MAX), INDEX_MAX),
  leader: textUpTo(64),
});

/** Changes if a page or a choice is added or removed, after which a stored place means something else. */
function outlineOf({ steps, questions, needs }: Lesson): string {
  const pages = [...steps.map(({ prediction }) => prediction), ...questions].map((one) => one?.choices.length);
  return createHash("sha256")
    .update(JSON.stringify([needs.members, steps.length, pages]))
    .digest("hex");
}

export class Places {
  constructor(private readonly directory: string) {}

  /** A place that cannot be used must not keep anyone from the lesson, so it counts as none. */
  read(lesson: Lesson): Place {
    const stored = this.load(lesson);
    if (stored instanceof LaterFormatError) return BEGINNING;
    if (stored?.outline !== outlineOf(lesson) || stored.page >= lesson.steps.length + lesson.questions.length)
      return BEGINNING;
    const { page, answers, leader } = stored;
    return { page, answers, leader: lesson.needs.hosts.slice(0, lesson.needs.members).includes(leader) ? leader : "" };
  }

  /** @throws Error if it cannot be written, or if a later release wrote the file */
  write(lesson: Lesson, place: Place): void {
    const file = this.fileOf(lesson);
    const stored = this.load(lesson);
    if (stored instanceof LaterFormatError) throw stored;
    if (place.page === 0) return rmSync(file, { force: true });
    mkdirSync(this.directory, { recursive: true });
    const draft = `${file}.${process.pid}`;
    writeFileSync(draft, `${JSON.stringify({ version: VERSION, outline: outlineOf(lesson), ...place })}\n`, {
      flush: true,
    });
    renameSync(draft, file);
  }

  private load(lesson: Lesson): Infer<typeof schema> | LaterFormatError | undefined {
    try {
      return readVersionedJson(this.fileOf(lesson), { version: VERSION, schema });
    } catch (error) {
      return error instanceof LaterFormatError ? error : undefined;
    }
  }

  private fileOf({ name }: Lesson): string {
    return join(this.directory, `${name}.json`);
  }
}
