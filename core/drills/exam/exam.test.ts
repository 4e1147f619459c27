/** Tests an exam's task selection, time limit and scoring. */
import { describe, expect, it } from "vitest";
import { type CheckOutcome, score } from "../run/score.ts";
import { Exam } from "./exam.ts";

const drill = (name: string, level: number, topic: "backup" | "security") => ({
  name,
  title: name,
  level,
  minutes: 10,
  topic,
  chaos: undefined,
});
const DRILLS = [drill("a", 1, "backup"), drill("b", 3, "backup"), drill("c", 5, "backup"), drill("d", 2, "security")];
const checks = (...green: boolean[]): CheckOutcome[] =>
  green.map((passed, at) => ({ id: `c${at}`, name: `c${at}`, passed, reason: "why", greenAt: undefined }));
const outcome = (before: boolean[], after: boolean[]) => {
  const seen = { atHandover: checks(...before), checks: checks(...after), dangers: [] };
  return { ...seen, ...score({ ...seen, hints: 0, allow: [], wrongReports: 0 }) };
};
const two = (): Exam => new Exam(DRILLS, { tasks: 5, level: 3, topic: "backup", seed: 7 });

describe("an exam", () => {
  it("takes drills of the topic up to the level, the easiest first, and the same again for its seed", () => {
    expect(two().view.tasks.map(({ name, weight }) => [name, weight])).toEqual([
      ["a", 25],
      ["b", 75],
    ]);
    expect(two().tasks).toEqual(two().tasks);
    const drawn = [1, 2, 3, 4, 5, 6].map(
      (seed) => new Exam(DRILLS, { tasks: 1, level: 5, topic: "", seed }).tasks[0]!.name,
    );
    expect(new Set(drawn).size).toBeGreaterThan(1);
    expect(() => new Exam(DRILLS, { tasks: 1, level: 1, topic: "security", seed: 1 })).toThrow(
      "no drill on security has a level of 1 or below",
    );
  });

  it("tells no mark before its end, gives partial marks, and none for what was green already", () => {
    const exam = two();
    exam.begin("b", 0);
    exam.end(60_000, outcome([true, false, false], [true, true, false]));
    expect(exam.view).toMatchObject({
      leftMs: 19 * 60_000,
      result: null,
      tasks: [{ done: false }, { done: true, mark: null }],
    });
    expect(exam.waiting("b")).toBeUndefined();
    exam.begin("a", 500_000);
    exam.end(500_000, outcome([true, false], [true, false]));
    expect(exam.view).toMatchObject({
      result: { points: 38, passed: false },
      tasks: [{ mark: { points: 0 } }, { mark: { points: 50, missed: ["c2: why"] } }],
    });
  });

  it("is over when the one clock has run down, whatever is left", () => {
    const exam = two();
    expect(exam.begin("b", 1000)).toBe(20 * 60_000);
    exam.end(1000 + 20 * 60_000, outcome([false], [true]));
    expect(exam.waiting("a")).toBeUndefined();
    expect(exam.view).toMatchObject({
      leftMs: 0,
      result: { points: 75, passed: true },
      tasks: [{ mark: { missed: ["not started"] } }, {}],
    });
  });
});
