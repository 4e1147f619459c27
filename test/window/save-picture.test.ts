/** Save picture: each file is compared with a screenshot, so the test holds for whatever the picture draws. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { LabState } from "../../core/contract/state.ts";
import { serveUi } from "../../core/lab/ui-server/serve-ui.ts";
import { situations } from "../../renderer/testing/situations.ts";
import { StoredLab } from "../../renderer/testing/stored-lab.ts";
import { chromiumPath, REDUCED_MOTION } from "./browser.ts";
import { browserForWindow } from "./recorded-window.ts";
import { differencesFromScreen } from "./saved-picture.ts";

const NOW = Date.now();
const SITUATIONS = Object.entries(await situations(NOW));

describe.skipIf(chromiumPath === undefined)("Save picture (apt-get install chromium)", { timeout: 300_000 }, () => {
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    browser = await browserForWindow();
  });
  afterAll(() => browser.close());

  async function open(state: LabState = SITUATIONS[0]![1]): Promise<void> {
    const host = new StoredLab(state, { "window.keep": () => null, "view.look": () => null });
    const served = await serveUi({ host, directory: resolve("dist/window"), port: 0 });
    page = await browser.newPage(REDUCED_MOTION);
    onTestFinished(async () => {
      await page.close();
      await served.close();
    });
    page.setDefaultTimeout(60_000);
    await page.clock.setFixedTime(NOW + 2000);
    await page.goto(served.url);
    await page.getByTestId("stored").waitFor();
  }

  async function saved(query: string): Promise<Buffer> {
    await page.keyboard.press("F1");
    await page.keyboard.type(query);
    const [download] = await Promise.all([page.waitForEvent("download"), page.keyboard.press("Enter")]);
    expect(download.suggestedFilename()).toMatch(/^[\w-]+-\d{8}-\d{6}\.(svg|png)$/);
    return readFileSync(await download.path());
  }

  async function expectAsOnScreen(format: "SVG" | "PNG"): Promise<Buffer> {
    const file = await saved(`save picture as ${format}`);
    expect.soft(await differencesFromScreen(page, file, format), format).toEqual([]);
    return file;
  }

  test.each(SITUATIONS)("the SVG has plain shapes and text, and looks as on the screen, with %s", async (_, state) => {
    await open(state);
    const svg = String(await expectAsOnScreen("SVG"));
    expect(svg).toContain(">API server</text>");
    expect(svg).not.toMatch(/foreignObject|<style|<image| style=|var\(|color\(|color-mix|NaN/);
  });

  test.each(["Control plane", "etcd ring"])("%s is saved in the dark theme and in presenter mode", async (tab) => {
    await open();
    await page.emulateMedia({ colorScheme: "dark" });
    await page.getByRole("radio", { name: tab }).click();
    expect((await expectAsOnScreen("PNG")).readUInt32BE(16)).toBeGreaterThanOrEqual(2560);
    await page.setViewportSize({ width: 1920, height: 1080 });
    for (const key of "pl") await page.keyboard.press(key);
    await expectAsOnScreen("SVG");
  });

  test.each([720, 560])("the picture of step mode is whole in a window that is %i pixels high", async (height) => {
    await open(Object.fromEntries(SITUATIONS)["step mode"]);
    await page.setViewportSize({ width: 1280, height });
    await page.getByTestId("watch-queue").waitFor();
    const svg = String(await saved("svg"));
    expect(svg.match(/>etcd<\/text>/g)).toHaveLength(3);
    expect(svg.match(/>Running, m\d<\/text>|>3 pods<\/text>/g)).not.toBeNull();
  });

  test("the comparison notices a missing word", async () => {
    await open();
    const svg = String(await saved("svg")).replace(">API server</text>", "/>");
    expect(await differencesFromScreen(page, Buffer.from(svg), "SVG")).not.toEqual([]);
  });

  test("the palette finds it by the words that people try, and shows the picture first", async () => {
    await open();
    await page.keyboard.press("2");
    for (const word of ["export", "image", "png", "slide", "share"]) {
      await page.keyboard.press("F1");
      await page.keyboard.type(word);
      await page.getByRole("option", { name: "Save picture as PNG" }).waitFor();
      await page.keyboard.press("Escape");
    }
    expect(String(await saved("svg"))).toMatch(/>m1<\/text>/);
  });

  test("markup and forbidden characters in a name stay text", async () => {
    await open();
    await page.evaluate(`document.querySelector("[data-picture]").append('</text><script>&"\\u0001\\ud800')`);
    const file = await saved("svg");
    expect(String(file)).toContain(">&#60;/text&#62;&#60;script&#62;&#38;&#34;");
    // An image that is not well-formed XML cannot be decoded.
    await differencesFromScreen(page, file, "SVG");
  });
});
