/**
 * Plays every built-in lesson to its end as it asks, on real members and without a browser. LESSONS=name,name and
 * SHARD=K/N select lessons.
 */
import { join } from "node:path";
import { expect, test } from "vitest";
import { readProgress } from "../../core/drills/progress.ts";
import { claimsOf } from "./claims.ts";
import { Learner } from "./learner.ts";
import { library, selectedLessons } from "./selection.ts";

/** A variable that was not substituted. */
const VARIABLE = /\{\{[a-z][\w.-]*\}\}/;

test.each(selectedLessons("all"))("%s is true at every step, and is recorded", { timeout: 900_000 }, async (name) => {
  const [lesson, claims, learner] = [library.read(name), await claimsOf(name), await Learner.start(name)];
  for (const { title } of lesson.steps) {
    expect(JSON.stringify(await learner.predict()), title).not.toMatch(VARIABLE);
    const step = await learner.complete();
    await claims[title]?.(learner.evidence(step));
    await learner.next();
  }
  for (const [number, { choices }] of lesson.questions.entries()) {
    // The record tells whether the first answer was correct, so one is wrong.
    for (const isCorrect of number === 0 ? [false, true] : [true]) {
      const choice = choices.findIndex(({ correct }) => correct === isCorrect);
      await learner.call("lessons.answer", { ...(await learner.place()), choice });
    }
    await learner.next();
  }

  const { pages } = await learner.view();
  expect(JSON.stringify(pages)).not.toMatch(VARIABLE);
  expect(pages.at(-1)).toMatchObject({ kind: "end", drill: lesson.drill, notSaved: "" });
  expect(readProgress(join(learner.directory, "drills.json"), "").lessons).toMatchObject([
    { lesson: name, questions: lesson.questions.map(({ id }, number) => ({ id, correct: number > 0 })) },
  ]);
});
