import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { DrillLibrary } from "../drills/index.ts";
import { substitute } from "./format/variables.ts";
import { LessonLibrary } from "./library.ts";

const RESOURCES = join(import.meta.dirname, "../../resources");
const builtIn = new LessonLibrary(join(RESOURCES, "lessons"));

test.each(builtIn.names())("the built-in lesson %s has predictions, questions, sources and a drill", (name) => {
  expect(builtIn.lint(name)).toEqual([]);
  const { steps, questions, sources, drill } = builtIn.read(name);
  expect(steps.filter(({ prediction }) => prediction !== null).length).toBeGreaterThan(1);
  expect([2, 3]).toContain(questions.length);
  expect(sources).toContain("](https://");
  expect(new DrillLibrary(join(RESOURCES, "drills")).names()).toContain(drill);
});

test("a teacher's lessons follow the built-in ones, and one that is invalid does not hide the others", () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lessons-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const valid = "\uFEFF---\r\ntitle: A\r\nquestion: B\r\nminutes: 1\r\norder: 0\r\n---\r\n## One\r\n";
  for (const [name, text] of Object.entries({ a: valid, b: "# B" })) {
    mkdirSync(join(directory, name));
    writeFileSync(join(directory, name, "lesson.md"), text);
  }
  const library = new LessonLibrary(builtIn.directory, () => [directory]);
  const { lessons, invalid } = library.readAll();
  const names = lessons.map(({ name }) => name);
  expect(names.slice(0, 5)).toEqual(["replication", "elections", "majority", "partition", "reads"]);
  expect(names.at(-1)).toBe("a");
  const given = new LessonLibrary(directory, () => [builtIn.directory], builtIn.directory);
  expect(given.readAll().lessons.map(({ name }) => name)).toEqual(names);
  expect([library.orderedNames(), given.orderedNames()]).toEqual([names, names]);
  expect(invalid).toEqual([
    { name: "b", problem: "b/lesson.md:1: must begin with front matter between two lines of ---" },
  ]);
  expect(() => library.lint("c")).toThrow("no such lesson");
});

test("a remembered value that repeats its own variable is left in place", () => {
  expect(substitute("{{a}}", { a: "{{a}}".repeat(1000) })).toBe("{{a}}");
});
