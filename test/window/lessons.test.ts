/**
 * Plays every built-in lesson to its end, on real members and in one app. LESSONS=name,name or SHARD=K/N selects lessons.
 * LESSON_SHOTS=DIR saves screenshots of every step in both themes, and checks each with axe.
 */
import { readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { readProgress } from "../../core/drills/progress.ts";
import { LessonLibrary } from "../../core/lessons/library.ts";
import { leaveToNightly } from "../nightly.ts";
import { inShard } from "../shard.ts";
import { chromiumPath } from "./browser.ts";
import { LessonPlayer } from "./lesson-player.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const library = new LessonLibrary(resolve("resources/lessons"));
const all = library.readAll().lessons.map(({ name }) => name);
const names = inShard(process.env["LESSONS"]?.split(",") ?? all);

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
      const player = new LessonPlayer(window.page, lesson, process.env["LESSON_SHOTS"]);
      await player.start();
      await player.play();
      const { lessons } = readProgress(join(window.base, "data/quorum-lab/drills.json"), "");
      expect(lessons?.at(-1)).toMatchObject({
        lesson: name,
        questions: lesson.questions.map(({ id }, number) => ({ id, correct: number > 0 })),
      });
    });

    if (process.env["LESSON_SHOTS"] === undefined) leaveToNightly("lessons", "every step passes axe in both themes");

    test.runIf(names.at(-1) === all.at(-1))(
      "the lab of the last lesson can be kept, without looking like a failure",
      async () => {
        const lesson = library.read(names.at(-1)!);
        await Promise.all([
          window.page.getByTestId("lesson-keeping").getByText("Stop the lab and add it to your labs").waitFor(),
          new LessonPlayer(window.page, lesson).press("lesson-keep"),
        ]);
        await window.page.getByText(`"${lesson.title}" is now one of your labs.`).waitFor();
        await window.page.getByTestId("lab-menu").getByText(lesson.title).waitFor();
        await window.page
          .getByTestId("sentence")
          .getByText(/(\d) of \1 members? serving/)
          .waitFor();
        expect(await window.page.getByRole("alert").allTextContents()).toEqual([]);
        expect(await window.page.locator("[data-pane=drill]").count()).toBe(0);
        expect(readdirSync(join(window.base, "labs"))).toEqual([expect.stringMatching(/^[a-z]/)]);
      },
    );
  },
);
