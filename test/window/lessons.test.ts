/**
 * Plays every built-in lesson to its end, on real members and in one app. LESSONS=name,name selects lessons.
 * LESSON_SHOTS=DIR saves screenshots of every step in both themes, and checks each with axe.
 */
import { join, resolve } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { readProgress } from "../../core/drills/progress.ts";
import { LessonLibrary } from "../../core/lessons/library.ts";
import { chromiumPath } from "./browser.ts";
import { LessonPlayer, openLesson } from "./lesson-player.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const library = new LessonLibrary(resolve("resources/lessons"));
const names = process.env["LESSONS"]?.split(",") ?? library.names();

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "the lessons in Chromium (apt-get install chromium; npm run build)",
  { timeout: 900_000 },
  () => {
    let window: ProgramWindow;

    beforeAll(async () => {
      window = await ProgramWindow.open(120_000);
    }, 180_000);
    afterAll(() => window?.close(), 60_000);
    beforeEach((context) => window.pictureOnFailure(context));

    test.each(names)("%s is played to its end, and recorded", async (name) => {
      const lesson = library.read(name);
      await openLesson(window.page, name);
      await new LessonPlayer(window.page, lesson, process.env["LESSON_SHOTS"]).play();
      const { lessons } = readProgress(join(window.base, "data/quorum-lab/drills.json"), "");
      expect(lessons?.at(-1)).toMatchObject({
        lesson: name,
        questions: lesson.questions.map(({ id }, number) => ({ id, correct: number > 0 })),
      });
    });
  },
);
