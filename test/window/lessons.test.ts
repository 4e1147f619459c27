/**
 * Plays built-in lessons to their end in Chromium, on real members. By default it plays one about Kubernetes:
 * lesson.e2e.test.ts plays one about etcd, and test/lessons/all.test.ts plays them all without a browser.
 *
 * LESSONS=all, LESSONS=name,name and SHARD=K/N select others. LESSON_SHOTS=DIR saves screenshots of every step in both
 * themes, and checks each with axe.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { allLessons, library, selectedLessons } from "../lessons/selection.ts";
import { leaveToNightly } from "../nightly.ts";
import { chromiumPath } from "./browser.ts";
import { playAndCheckRecord } from "./lesson-player.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const names = selectedLessons("kubectl-apply");
/** Their labs take a while to stop, and end with all members serving. */
const isKept = (name: string): boolean => ["kubectl-apply", "placement"].includes(name);
const shots = process.env["LESSON_SHOTS"];

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "the lessons in Chromium (apt-get install chromium; npm run build)",
  { timeout: 900_000 },
  () => {
    let window: ProgramWindow;

    beforeEach(async () => {
      window = await ProgramWindow.open(120_000);
    }, 180_000);
    afterEach((context) => window?.closeAfter(context), 60_000);

    if (process.env["LESSONS"] !== "all") leaveToNightly("lessons", "the other lessons are played");
    if (shots === undefined) leaveToNightly("lessons", "every step passes axe in both themes");

    test.each(names.filter((name) => !isKept(name)))("%s is played to its end, and recorded", async (name) => {
      await playAndCheckRecord(window, library.read(name), shots);
    });

    test.each(names.filter(isKept))(
      "%s is played to its end, and its lab can be kept without looking like a failure",
      async (name) => {
        const { page } = window;
        const lesson = library.read(name);
        const player = await playAndCheckRecord(window, lesson, shots);
        await Promise.all([
          page.getByTestId("lesson-keeping").getByText("Stop the lab and add it to your labs").waitFor(),
          player.press("lesson-keep"),
        ]);
        await page.getByText(`"${lesson.title}" is now one of your labs.`).waitFor();
        await page.getByTestId("lab-menu").getByText(lesson.title).waitFor();
        await page
          .getByTestId("sentence")
          .getByText(/(\d) of \1 members? serving/)
          .waitFor();
        expect(await page.getByRole("alert").allTextContents()).toEqual([]);
        expect(await page.locator("[data-pane=drill]").count()).toBe(0);
        const entries = readdirSync(join(window.base, "labs"));
        expect(entries.filter((entry) => !entry.startsWith(".new-"))).toEqual([expect.stringMatching(/^[a-z]/)]);
        // Only the lab that is being prepared for the next lesson may be there too.
        expect(entries.length).toBeLessThanOrEqual(name === allLessons().at(-1) ? 1 : 2);
      },
    );
  },
);
