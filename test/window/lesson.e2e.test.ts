/** Plays one short lesson about etcd in Chromium, on real members. */
import { afterEach, beforeEach, describe, test } from "vitest";
import { library } from "../lessons/selection.ts";
import { chromiumPath } from "./browser.ts";
import { LessonPlayer, playAndCheckRecord } from "./lesson-player.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "a lesson in Chromium (apt-get install chromium; npm run build)",
  () => {
    let window: ProgramWindow;

    beforeEach(async () => {
      window = await ProgramWindow.open(120_000);
    });
    afterEach((context) => window?.closeAfter(context));

    test("is played to its end by keyboard, is recorded, and leads to the next lesson", async () => {
      const player = await playAndCheckRecord(window, library.read("revisions"));
      await player.pressAndReload("lesson-following");
      await new LessonPlayer(window.page, library.read("storage")).reachFirstStep();
    });
  },
);
