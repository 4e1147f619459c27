/** The tracks of the Learn page against the built-in lessons and drills, and the word search of the drill catalog. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { matchesWords, wordsOf } from "../../derive/word-search.ts";
import { keyOf, pathOf, type Step } from "./path.ts";
import { lessonAfter, type StepName, TRACKS } from "./tracks.ts";

const builtIn = (kind: StepName["kind"]): string[] =>
  readdirSync(`resources/${kind}s`).filter((name) => existsSync(join(`resources/${kind}s`, name, `${kind}.md`)));

const stepsByTrack = Object.values(TRACKS).map(({ topics }) => topics.flatMap(({ steps }) => steps));
const named = (kind: StepName["kind"]): string[] =>
  [...new Set(stepsByTrack.flat().flatMap((step) => (step.kind === kind ? step.name : [])))].sort();

describe("the tracks", () => {
  // The Learn page lists whatever is in no track as added by a teacher.
  test("name every built-in lesson and drill, and nothing else", () => {
    expect(named("drill")).toEqual(builtIn("drill").sort());
    expect(named("lesson")).toEqual(builtIn("lesson").sort());
  });

  test("have their own order of lessons", () => {
    const after = (name: string): string | undefined => lessonAfter(TRACKS.internals, name);
    expect(["kubectl-apply", "components", "reads"].map(after)).toEqual(["request-path", undefined, undefined]);
  });

  test("have no step twice", () => {
    for (const steps of stepsByTrack) expect(new Set(steps.map(keyOf)).size).toBe(steps.length);
  });
});

describe("a path", () => {
  const step = (kind: Step["kind"], name: string, more: Partial<Step> = {}): Step => {
    return {
      kind,
      name,
      number: 0,
      place: "",
      title: name,
      question: "",
      minutes: 5,
      done: false,
      points: null,
      problem: "",
      ...more,
    };
  };

  test("skips what is not installed, and neither counts nor recommends what cannot be loaded", () => {
    const installed = [
      step("drill", "learner"),
      step("lesson", "elections", { problem: "no steps" }),
      step("lesson", "replication", { done: true }),
    ];
    const path = pathOf(TRACKS.new, installed);
    expect(path.topics.map(({ title, steps }) => [title, ...steps.map(keyOf)])).toEqual([
      ["Raft", "lesson-replication", "lesson-elections"],
      ["etcd", "drill-learner"],
    ]);
    expect(path.progress).toEqual({ done: 1, total: 2, minutesLeft: 5 });
    expect(path.next?.name).toBe("learner");
  });

  test("recommends a drill until the learner goes on without it, and again at the end", () => {
    const next = (elections: Partial<Step>): string | undefined =>
      pathOf(TRACKS.new, [step("drill", "first-key"), step("lesson", "elections", elections)]).next?.name;
    expect([{}, { place: "step 2 of 6" }, { done: true }].map(next)).toEqual(["first-key", "elections", "first-key"]);
  });

  test("continues with added material, even if a drill is named like a built-in lesson", () => {
    const path = pathOf(TRACKS.cka, [step("lesson", "reads"), step("drill", "majority")]);
    expect(path).toMatchObject({ topics: [], otherLessons: [{ name: "reads" }], added: [{ name: "majority" }] });
    expect(path.next).toBe(path.added[0]);
  });
});

test.each([
  ["Back up by hand", "backup", true],
  ["back-up-by-hand", "BACKUP hand", true],
  ["Take a manual backup", "back up", true],
  ["Take a manual backup", "back-up", true],
  ["Restore a cluster", "store", true],
  ["Restore a cluster", "", true],
  ["Restore a cluster", "each", false],
  ["Deal with an alarm", "han", false],
  ["Restore a cluster", "restore backup", false],
  ["Restore a cluster", "-", false],
])("%j matches %j: %s", (text, query, matches) => {
  expect(matchesWords(text, wordsOf(query))).toBe(matches);
});
