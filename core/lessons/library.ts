/** Reads and validates lessons. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DrillFormatError, type Problem } from "../drills/format/drill.ts";
import { Material } from "../drills/format/material.ts";
import { ParseCache } from "../drills/format/parse-cache.ts";
import { highlightProblems } from "./format/highlights.ts";
import type { Lesson } from "./format/lesson.ts";
import { readLesson, readOrder } from "./format/read-lesson.ts";

interface Invalid {
  readonly name: string;
  readonly problem: string;
}

export class LessonLibrary extends Material {
  /** The directory whose lessons come first, so that a teacher's lessons do not change their numbers. */
  private readonly course: string;
  private readonly parsed = new ParseCache((files): Lesson => {
    const { lesson, problems } = readLesson(files);
    if (lesson === undefined) throw new DrillFormatError(files.name, problems);
    return lesson;
  });

  constructor(directory: string, more?: () => readonly string[], builtIn?: string) {
    super("lesson", directory, more, builtIn);
    this.course = builtIn ?? directory;
  }

  /** @throws DrillFormatError with all of the lesson's problems */
  read(name: string): Lesson {
    return this.parsed.get(this.files(name));
  }

  /** False for a teacher's lesson, also one that replaces a built-in lesson. */
  isBuiltIn(name: string): boolean {
    return [this.directory, this.course].find((one) => existsSync(join(one, name))) === this.course;
  }

  /** Every lesson that can be read, in the order of the course, and the reason for each that cannot. */
  readAll(): { readonly lessons: Lesson[]; readonly invalid: Invalid[] } {
    return this.inOrder((name) => this.read(name));
  }

  /** The names of `readAll`, but sooner: the steps of the built-in lessons need no validation. */
  orderedNames(): string[] {
    const isShipped = (name: string): boolean => this.builtIn !== undefined && this.isBuiltIn(name);
    const { lessons } = this.inOrder((name) =>
      isShipped(name) ? { name, order: readOrder(this.files(name)) } : this.read(name),
    );
    return lessons.map(({ name }) => name);
  }

  private inOrder<T extends Pick<Lesson, "name" | "order">>(
    read: (name: string) => T,
  ): { readonly lessons: T[]; readonly invalid: Invalid[] } {
    const lessons: T[] = [];
    const invalid: Invalid[] = [];
    for (const name of this.names()) {
      try {
        lessons.push(read(name));
      } catch (error) {
        if (!(error instanceof DrillFormatError)) throw error;
        invalid.push({ name, problem: error.message });
      }
    }
    const source = ({ name }: T): number => (existsSync(join(this.course, name)) ? 0 : 1);
    return { lessons: lessons.sort((a, b) => source(a) - source(b) || a.order - b.order), invalid };
  }

  /** Returns all of a lesson's format errors. @throws DrillFormatError if there is no such lesson */
  lint(name: string): Problem[] {
    try {
      return highlightProblems(this.read(name));
    } catch (error) {
      if (error instanceof DrillFormatError && error.problems[0]?.file !== "") return [...error.problems];
      throw error;
    }
  }
}
