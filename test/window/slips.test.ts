/** Real double clicks and held keys in Chromium: each acts once, and none confirms its own question. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { examCode } from "../../core/contract/drills/exam-code.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const DRILL = {
  "drill.md": `---
title: One key
level: 1
minutes: 20
needs: {hosts: 1, members: 1}
---
## Why
It is short.
## Task
Write the key.
## Hints
1. First.
2. Second.
3. Third.
## Debrief
It was short.
## Links
- https://etcd.io/docs/v3.6/
`,
  "checks.yaml": "- id: done\n  name: The key has its value\n  key: {key: color, value: green}\n",
  "reference.sh": "etcdctl put color green\n",
  "wrong-1.sh": "# title: to do nothing\n# fails: done because /./\n# costs: nothing\ntrue\n",
};

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "slips in Chromium (apt-get install chromium; npm run build)",
  { timeout: 400_000 },
  () => {
    let window: ProgramWindow;
    let page: Page;
    /** The frames that the page has sent to the backend. */
    let frames: string[];

    beforeEach(async () => {
      window = await ProgramWindow.open(60_000, (base) => {
        mkdirSync(join(base, "drills/one-key"), { recursive: true });
        for (const [file, text] of Object.entries(DRILL)) writeFileSync(join(base, "drills/one-key", file), text);
        return ["--drills", join(base, "drills")];
      });
      ({ page } = window);
      frames = [];
      page.on("websocket", (socket) => socket.on("framesent", ({ payload }) => frames.push(String(payload))));
      await page.reload();
      await page.getByTestId("sentence").getByText("1 of 1 member serving.").waitFor();
    }, 120_000);
    afterEach((context) => window?.closeAfter(context), 60_000);

    const sent = (command: string): number => frames.filter((frame) => frame.includes(`"${command}"`)).length;
    const button = (name: string | RegExp): Locator => page.getByRole("button", { name, exact: true });

    /** The second click comes when the first has had its effect, and hits whatever is under the pointer then. */
    async function doubleClick(control: Locator, effect: Locator): Promise<void> {
      await control.click();
      await effect.waitFor();
      await page.mouse.down({ clickCount: 2 });
      await page.mouse.up({ clickCount: 2 });
    }

    async function hold(control: Locator, key: string, effect: Locator): Promise<void> {
      await control.focus();
      await page.keyboard.down(key);
      if (key === "Enter") await effect.waitFor();
      for (let repeats = 0; repeats < 3; repeats++) await page.keyboard.down(key);
      await page.keyboard.up(key);
      await effect.waitFor();
    }

    test("Hint, Give up and Finish", async () => {
      await page.getByTestId("view-drills").click();
      await page.getByTestId("drill-one-key").click();
      await window.reloading(() => page.getByTestId("drill-start").click());
      const pane = page.getByTestId("drill-pane");
      const question = page.getByTestId("drill-leave-ask");
      const stay = question.getByRole("button").first();

      await doubleClick(page.getByTestId("drill-hint"), pane.getByText("First."));
      await doubleClick(page.getByTestId("drill-give-up"), question);
      await stay.click();
      for (const key of ["Enter", "Space"]) {
        await hold(page.getByTestId("drill-give-up"), key, question);
        await stay.click();
      }
      await doubleClick(page.getByTestId("drill-finish"), pane.getByRole("alert"));
      await hold(page.getByTestId("drill-hint"), "Enter", pane.getByText("Second."));
      expect(["drill.hint", "drill.giveUp", "drill.leave", "drill.finish"].map(sent)).toEqual([2, 0, 0, 0]);

      await page.getByTestId("drill-finish").click();
      await expect.poll(() => sent("drill.finish")).toBe(1);
    });

    test("Submit task", async () => {
      await page.getByTestId("view-drills").click();
      await page.getByTestId("exam-wish").click();
      await page.getByLabel("Code or seed").fill(examCode({ tasks: 1, level: 1, topic: "", seed: 9 }));
      await page.keyboard.press("Enter");
      await window.reloading(() => page.getByTestId("exam-begin-one-key").click());
      const submit = page.getByTestId("drill-finish");
      await page.locator("[data-testid=terminal-input-m1]:focus").waitFor({ state: "attached" });
      await doubleClick(submit, page.getByTestId("drill-pane").getByRole("alert"));
      await page.keyboard.press("F6");
      expect(frames.filter((frame) => /finish|submit/i.test(frame))).toEqual([]);

      await window.reloading(() => submit.click());
      await page
        .getByTestId("exam")
        .getByText("submitted", { exact: true })
        .or(page.getByTestId("exam-result"))
        .waitFor();
    });

    test("Save, a button that opens a dialog, and the self-test's Run again", async () => {
      let downloads = 0;
      page.on("download", () => (downloads += 1));
      const dialog = page.getByRole("dialog");
      await page.getByTestId("rewind").click();
      await page.getByTestId("rewind-save").click();
      await window.savedFile(() => dialog.getByRole("button", { name: "Save", exact: true }).dblclick());

      await doubleClick(button("Settings"), dialog);
      await button("Test this computer").click();
      const verdict = page.getByTestId("self-test-verdict");
      await verdict.getByText("checks done.").waitFor();
      await button("Cancel").click();
      await verdict.getByText("The self-test was canceled.").waitFor();
      await doubleClick(button("Run again"), button("Cancel"));
      await page.getByText("A key was written").waitFor();
      expect([sent("selfTest.start"), sent("selfTest.cancel"), downloads]).toEqual([2, 1, 1]);

      await page.mouse.click(5, 5);
      await dialog.waitFor({ state: "detached" });
    });

    test("a double click still selects a word, on the page and in the terminal", async () => {
      await page.getByRole("heading", { name: "Welcome to Quorum Lab" }).dblclick({ position: { x: 10, y: 10 } });
      expect(await page.evaluate("getSelection().toString().trim()")).toBe("Welcome");

      await page.getByTestId("terminal").getByText("root@m1").first().waitFor();
      await page.locator(".xterm-screen").dblclick({ position: { x: 10, y: 8 } });
      await page.locator(".xterm-selection div").first().waitFor({ state: "attached" });
    });
  },
);
