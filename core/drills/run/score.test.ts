/** Tests an attempt's score. */
import { describe, expect, it } from "vitest";
import { check, danger } from "../testing/samples.ts";
import { score, type ScoreInput } from "./score.ts";

describe("the score", () => {
  it("charges an unhealthy cluster as much as one check earns", () => {
    const atHandover = [check("a", false), check("b", false)];
    const checks = [check("a", true), check("b", true), check("cluster-health", false)];
    expect(score({ atHandover, checks, hints: 0, dangers: [], allow: [], wrongReports: 0 })).toEqual({
      passed: false,
      points: 50,
      account: [expect.stringContaining("100 points"), "the cluster is not healthy: minus 50 points"],
    });
  });

  it("counts checks, hints and dangerous actions", () => {
    const of = (
      checks: ScoreInput["checks"],
      hints = 0,
      dangers: ScoreInput["dangers"] = [],
      allow: ScoreInput["allow"] = [],
      wrongReports = 0,
    ) =>
      score({
        atHandover: checks.map((one) => ({ ...one, passed: false })),
        checks,
        hints,
        dangers,
        allow,
        wrongReports,
      });
    expect(of([check("a", true)], 0, [], [], 2)).toMatchObject({ passed: true, points: 94 });
    expect(of([check("a", true), check("b", true)], 0, [], [])).toMatchObject({ passed: true, points: 100 });
    expect(of([check("a", true), check("b", false)], 1, [], [])).toMatchObject({ passed: false, points: 45 });
    expect(of([check("a", true)], 0, [danger], [])).toMatchObject({ passed: true, points: 85 });
    expect(of([check("a", true)], 0, [danger], ["quorum-lost"])).toMatchObject({ passed: true, points: 100 });
    expect(of([check("a", false)], 9, [danger], [])).toMatchObject({ passed: false, points: 0 });
    expect(of([], 0, [], [])).toMatchObject({ passed: false });
  });
  it("gives nothing for checks that passed at the start, and takes points for breaking them", () => {
    const atHandover = [check("a", false), check("b", false), check("c", true), check("d", true), check("e", true)];
    const of = (...green: string[]) =>
      score({
        atHandover,
        checks: atHandover.map(({ id }) => check(id, green.includes(id))),
        hints: 0,
        dangers: [],
        allow: [],
        wrongReports: 0,
      });
    expect(of("c", "d", "e")).toEqual({
      passed: false,
      points: 0,
      account: ["0 of 2 checks that failed at the start now pass: 0 points"],
    });
    expect(of("a", "c", "d", "e").points).toBe(50);
    expect(of("a", "b", "c", "d")).toEqual({
      passed: false,
      points: 50,
      account: [
        "2 of 2 checks that failed at the start now pass: 100 points",
        "1 check that passed at the start now fails: minus 50 points",
      ],
    });
    expect(of("a").points).toBe(0);
    expect(of("c", "d").account.slice(1)).toEqual([
      "1 check that passed at the start now fails: minus 50 points",
      "The score cannot be less than 0 points",
    ]);
  });
});

it("a revealed cause costs as much as a hint, within the same limit, and is not called a hint", () => {
  const solved = {
    atHandover: [check("a", false)],
    checks: [check("a", true)],
    dangers: [],
    allow: [],
    wrongReports: 0,
  };
  const { points, account } = score({ ...solved, hints: 0, revealed: true });
  expect([points, account.slice(1)]).toEqual([95, ["the cause was revealed: minus 5 points"]]);
  expect(score({ ...solved, hints: 6, revealed: true }).points).toBe(70);
});
