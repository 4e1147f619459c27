/** Compares a stored set with what its README lists, and with the output in its `examples`. */
import { expect } from "vitest";
import { ClassStore } from "../../core/classroom/class-store.ts";
import { LessonLibrary } from "../../core/lessons/library.ts";
import { Places } from "../../core/lessons/places.ts";
import type { StoredSet } from "./stored-set.ts";

/** A line for m1, followed by the lines that it prints. */
export type Check = readonly [line: string, ...prints: string[]];

/** Matches an array that has an element with the fields of each item. */
export const containing = (...items: readonly object[]): unknown =>
  expect.arrayContaining(items.map((item): unknown => expect.objectContaining(item)));

/** Opens the lab once for all checks. */
export async function expectInLab(set: StoredSet, lab: string, checks: readonly Check[]): Promise<void> {
  const { stdout, stderr } = await set.run(["sh", "--lab", lab, "-c", checks.map(([line]) => line).join("\n")]);
  expect(stdout.split("\n"), stderr).toEqual([...checks.flatMap(([, ...prints]) => prints), ""]);
}

/** A lesson of a stored class, and the learner's place in it. */
export function classLessonOf(set: StoredSet, name: string): { lesson: unknown; place: unknown } {
  const store = new ClassStore(set.path("data/quorum-lab/classes"));
  const lesson = new LessonLibrary(set.path("no-lessons"), () => store.directories("lesson")).read(name);
  return { lesson, place: new Places(set.path("data/quorum-lab/lesson-places")).read(lesson) };
}

/** The keys of a report's `clusters` are cluster IDs, which depend on the addresses that were free for the lab. */
const pathOf = (parent: string, key: string): string => `${parent}.${parent.endsWith(".clusters") ? "ID" : key}`;

/** Every path in a JSON value, with its type. The elements of an array share one path. */
function fieldsOf(value: unknown, path = ""): string[] {
  if (value === null) return [];
  if (Array.isArray(value)) return [`${path}: array`, ...value.flatMap((item) => fieldsOf(item, `${path}[]`))];
  const inner = typeof value === "object" ? Object.entries(value) : [];
  return [`${path}: ${typeof value}`, ...inner.flatMap(([name, item]) => fieldsOf(item, pathOf(path, name)))];
}

/** Further fields are allowed. */
export function expectFieldsOf(set: StoredSet, example: string, actual: unknown): void {
  const fields = new Set(fieldsOf(actual));
  expect(fieldsOf(JSON.parse(set.text(`examples/${example}`))).filter((field) => !fields.has(field))).toEqual([]);
}

const COMMA_OUTSIDE_QUOTES = /,(?=(?:[^"]*"[^"]*")*[^"]*$)/;

/**
 * Further columns may follow those of the example.
 * @param actual a CSV file in the set @param ofOtherAttempt a cell that the example's release took from another attempt
 */
export function expectColumnsOf(set: StoredSet, example: string, actual: string, ofOtherAttempt?: string): void {
  const rows = (path: string): string[][] =>
    set
      .text(path)
      .split(/\r?\n/)
      .map((line) => line.split(COMMA_OUTSIDE_QUOTES));
  const expected = rows(`examples/${example}`).map((row) => row.map((cell) => (cell === ofOtherAttempt ? "" : cell)));
  expect(rows(actual).map((row) => row.slice(0, expected[0]!.length))).toEqual(expected);
}

/** Further metrics are allowed, and values may differ. @param actual a metrics file in the set */
export function expectMetricsOf(set: StoredSet, example: string, actual: string): void {
  const series = (path: string): string[] => set.text(path).match(/^\w+\{.*\}/gm) ?? [];
  expect(series(actual)).toEqual(expect.arrayContaining(series(`examples/${example}`)));
}
