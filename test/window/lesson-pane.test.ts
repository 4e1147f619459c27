/** The lesson pane by keyboard, on a real member: hidden parts, a difference, Reset, leaving and Resume. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { LessonLibrary } from "../../core/lessons/library.ts";
import { violations } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { LessonPlayer } from "./lesson-player.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const FENCE = "```";
const LESSON = `---
version: 2
title: A green key
question: Is the key still there?
minutes: 1
needs: { members: 1 }
---

## Write it

${FENCE}yaml step
view: log
show: [legend-committed]
run: COLOR=green; etcdctl put color $COLOR
until: { ran: etcdctl put }
${FENCE}

Write a key.

## Read it

${FENCE}yaml step
view: members
tab: disk
choose: [snap/db]
highlight: database-usage
show: []
holds:
  - key: { key: color, value: green }
    else: The key is **no longer** green.
run: etcdctl get color | grep -c "^$COLOR$"
until: { ran: etcdctl get }
${FENCE}

The command needs the shell of the first step.

### Predict

Is it green?

- [x] Yes
- [ ] No

### Why

Nothing changed it.
`;

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "the lesson pane in Chromium (apt-get install chromium; npm run build)",
  { timeout: 300_000 },
  () => {
    let window: ProgramWindow;
    let page: Page;
    let player: LessonPlayer;

    beforeEach(async () => {
      window = await ProgramWindow.open(90_000, (base) => {
        mkdirSync(join(base, "lessons/green"), { recursive: true });
        writeFileSync(join(base, "lessons/green/lesson.md"), LESSON);
        return ["--lessons", join(base, "lessons")];
      });
      page = window.page;
      player = new LessonPlayer(
        page,
        new LessonLibrary(join(window.base, "lessons")).read("green"),
        process.env["LESSON_SHOTS"],
      );
    }, 180_000);
    afterEach((context) => window?.closeAfter(context), 60_000);

    async function type(line: string): Promise<void> {
      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.type(`${line}\n`);
    }

    /** A step shows only its parts, until the learner shows everything. */
    async function playFirstStep(): Promise<void> {
      await player.start();
      await player.playStep(0);
      await page.getByRole("heading", { name: /^Lesson \d+: A green key$/ }).waitFor();
      const optional = page.getByTestId(/^(entry-list|rewind)$/).or(page.getByText("1 of 1 member serving"));
      const third = page.getByRole("gridcell").nth(2);
      expect(await third.innerText()).toBe("");
      expect(await optional.count()).toBe(0);
      await player.press("lesson-everything", "Space");
      await optional.nth(2).waitFor();
      expect(await third.innerText()).toBe("2");
      await player.press("lesson-everything", "Space");
      await third.click();
      await page.getByTestId("details").getByText("stored on").waitFor();
      expect(await page.getByTestId("entry-why").count()).toBe(0);
    }

    /** The pane stays mounted when a step opens another view and chooses a row. */
    async function openSecondStep(): Promise<void> {
      const pane = await page.getByTestId("lesson").elementHandle();
      await player.press("lesson-next");
      await page.getByTestId("database-usage").getByText("Quota").waitFor();
      expect(await pane!.isVisible()).toBe(true);
    }

    /** A difference is announced in place of the prediction, and Reset ends it. */
    async function causeDifference(): Promise<void> {
      await type("etcdctl del color");
      await page.getByRole("alert").getByText("The key is no longer green.").waitFor();
      expect(await page.getByTestId("lesson-choice-0").count()).toBe(0);
      expect(await violations(page)).toEqual([]);
      await player.look(1, "difference");
      // The player presses Reset by itself.
      await window.reloading(() => player.playStep(1));
    }

    /** Leaving keeps the place, and Resume returns to it. */
    async function leaveAndResume(): Promise<void> {
      await player.pressAndReload("lesson-leave");
      await page.getByText(/Your place in lesson \d+ is kept/).waitFor();
      await page.getByTestId("view-learn").press("Enter");
      await window.reloading(() =>
        page
          .getByRole("button", { name: /Resume.*A green key/ })
          .first()
          .press("Enter"),
      );
      await player.playStep(1);
    }

    test("a lesson shows only its parts, is reset after a difference, and is resumed after leaving", async () => {
      await playFirstStep();
      await openSecondStep();
      await causeDifference();
      await leaveAndResume();
    });
  },
);
