/** The text size and presenter mode: what grows, and that everything stays in the window and under the pointer. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Locator, Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const PATIENCE = { timeout: 60_000 };

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "a larger UI in Chromium (apt-get install chromium; npm run build)",
  { timeout: 400_000 },
  () => {
    let window: ProgramWindow;
    let page: Page;

    beforeEach(async () => {
      window = await ProgramWindow.open(PATIENCE.timeout);
      ({ page } = window);
      await page.getByTestId("sentence").getByText("1 of 1 member serving.").waitFor();
    }, 120_000);
    afterEach((context) => window?.closeAfter(context), 60_000);

    async function boxOf(part: Locator): Promise<Record<"x" | "y" | "width" | "height", number>> {
      await part.waitFor();
      return (await part.boundingBox())!;
    }

    async function expectInWindow(part: Locator): Promise<void> {
      const { x, y, width, height } = await boxOf(part);
      const [right, bottom] = await page.evaluate<[number, number]>("[innerWidth, innerHeight]");
      expect(Math.min(x, y, right - x - width, bottom - y - height)).toBeGreaterThan(-1);
    }

    async function look(name: string): Promise<void> {
      for (const colorScheme of ["dark", "light"] as const) {
        await page.emulateMedia({ colorScheme });
        await page.screenshot({ path: resolve(`test/screens/${name}-${colorScheme}.png`), animations: "disabled" });
      }
    }

    async function palette(words: string): Promise<void> {
      await page.keyboard.press("F1");
      await page.keyboard.type(words);
      await page.keyboard.press("Enter");
    }

    test("the text size is stored, and dialogs, menus, splitters and the terminal follow it", async () => {
      await page.getByTestId("welcome-close").click();
      const settings = page.getByRole("button", { name: "Settings", exact: true });
      const usual = await boxOf(settings);
      await settings.click();
      await page.getByRole("radio", { name: "150%" }).click();
      await expectInWindow(page.getByRole("dialog"));
      await look("text-size-settings");
      await expect
        .poll(() => readFileSync(join(window.base, "data/quorum-lab/window.json"), "utf8"), PATIENCE)
        .toContain('"textSize":150');
      await page.reload();
      expect((await boxOf(settings)).width / usual.width).toBeCloseTo(1.5, 1);
      for (const part of [page.locator(".frame"), settings]) await expectInWindow(part);

      const member = await boxOf(page.getByTestId("node-m1"));
      const pointer = { x: Math.round(member.x + member.width / 2), y: Math.round(member.y + member.height / 2) };
      await page.mouse.click(pointer.x, pointer.y, { button: "right" });
      await expectInWindow(page.getByRole("menu"));
      const menu = await boxOf(page.getByRole("menu"));
      // It begins at the pointer, unless it must move left to fit.
      const rightmost = (await page.evaluate<number>("innerWidth")) - menu.width - 8;
      expect(Math.abs(menu.x - Math.min(pointer.x, rightmost))).toBeLessThan(2);
      await page.keyboard.press("Escape");

      const splitter = page.getByRole("separator", { name: "Terminal height" });
      const before = await boxOf(splitter);
      await splitter.hover();
      await page.mouse.down();
      await page.mouse.move(before.x + 50, before.y + before.height / 2 + 30);
      await page.mouse.up();
      expect(Math.abs((await boxOf(splitter)).y - before.y - 30)).toBeLessThan(3);

      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.type("clear; printf '%40s%s\\n' '' word$((6 * 7))\n");
      const row = page.locator(".xterm-rows > div", { hasText: "word42" });
      const { y, height } = await boxOf(row);
      expect(height).toBeGreaterThan(1.5 * 12);
      await expectInWindow(page.locator(".xterm-screen"));
      const word = await row.evaluate((line) => {
        const range = line.ownerDocument.createRange();
        const text = [...line.children].findLast((part) => part.textContent.includes("word42"))!.firstChild!;
        range.setStart(text, text.textContent!.indexOf("word42"));
        range.setEnd(text, range.startOffset + "word42".length);
        return range.getBoundingClientRect().x;
      });
      await page.mouse.dblclick(word + 10, y + height / 2);
      const selection = await boxOf(page.locator(".xterm-selection div").first());
      expect(Math.abs(selection.x - word) + Math.abs(selection.y - y)).toBeLessThan(4);
      await look("text-size-lab");

      await palette("font 100");
      await expect.poll(async () => (await boxOf(settings)).width, PATIENCE).toBe(usual.width);
    });

    test("presenter mode enlarges a lesson, and leaves the terminal seven lines", async () => {
      await page.setViewportSize({ width: 1280, height: 720 });
      await window.reloading(() => page.getByTestId("offer-kubectl-apply").click());
      const heading = page.getByTestId("lesson").getByRole("heading", { level: 3 }).first();
      await page
        .locator("[data-testid=lesson][data-page='0']:not([data-phase=preparing])")
        .waitFor({ timeout: 300_000 });
      const usual = await boxOf(heading);
      await palette("presenter");
      await page.getByTestId("presenter").waitFor({ state: "attached" });
      expect((await boxOf(heading)).height / usual.height).toBeCloseTo(1.33, 1);
      await expectInWindow(page.getByTestId("lesson-reset"));
      await expect.poll(() => page.locator(".xterm-rows > div").count(), PATIENCE).toBeGreaterThanOrEqual(7);
      await look("presenter-lesson");
    });
  },
);
