/** UI settings persist across ports and browsers, and tolerate values stored by earlier or later releases. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { serveUi } from "../../core/lab/ui-server/serve-ui.ts";
import { UiSettingsFile } from "../../core/lab/ui-server/ui-settings.ts";
import { REDUCED_MOTION, chromiumPath } from "./browser.ts";
import { RecordedLab } from "../../renderer/testing/recorded-lab.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

/** The settings as 0.1.0 at 2b63522 stored them (test/released). */
const RELEASED =
  '{"theme":"dark","contrast":"system","view":"keys","layout":"ring","memberHost":"","memberTab":"metrics","moving":true,"dockOpen":true,"dockHeight":0,"sideWidth":304,"dockSide":"bottom","dockWidth":520,"inspector":"right","drillSide":"left","drillWidth":304,"terminalSize":12}';

describe.skipIf(chromiumPath === undefined)(
  "preferences in Chromium (apt-get install chromium)",
  { timeout: 120_000 },
  () => {
    let browser: Browser;
    beforeAll(async () => {
      browser = await browserForWindow();
    });
    afterAll(() => browser.close());

    const openWith = (stored: string): Promise<RecordedWindow> =>
      RecordedWindow.open(browser, {}, {}, async (page) => {
        await page.addInitScript(`localStorage["quorum-lab.window"] ??= ${JSON.stringify(stored)}`);
      });

    test("reads the settings of 0.1.0", async () => {
      const window = await openWith(RELEASED);
      await window.page.getByTestId("key-list").waitFor();
      await expect.poll(() => window.page.locator("html").getAttribute("data-theme")).toBe("dark");
      await window.close();
    });

    test("persist across ports and browsers, and migrate from local storage", async () => {
      const directory = mkdtempSync(join(tmpdir(), "quorum-preferences-"));
      const file = join(directory, "data", "window.json");
      /** Starts a server on a new port, and a fresh browser context that has only `stored` in its local storage. */
      const start = async (look: (page: Page) => Promise<void>, stored?: string): Promise<void> => {
        const lab = new RecordedLab();
        const served = await serveUi({
          host: lab,
          directory: resolve("dist/window"),
          port: 0,
          settings: new UiSettingsFile(file),
        });
        const context = await browser.newContext(REDUCED_MOTION);
        const page = await context.newPage();
        if (stored !== undefined)
          await page.addInitScript(`localStorage["quorum-lab.window"] ??= ${JSON.stringify(stored)}`);
        await page.goto(served.url);
        await look(page);
        await context.close();
        lab.stop();
        await served.close();
      };
      const kept = (): unknown => JSON.parse(readFileSync(file, "utf8"));
      await start(async (page) => {
        await page.getByTestId("key-list").waitFor();
        await expect.poll(kept).toEqual({ version: 1, ...(JSON.parse(RELEASED) as object) });
      }, RELEASED);
      await start(async (page) => {
        await page.getByTestId("key-list").waitFor();
        await expect.poll(() => page.locator("html").getAttribute("data-theme")).toBe("dark");
        await page.getByTestId("view-log").click();
        await expect.poll(kept).toMatchObject({ view: "log", theme: "dark" });
      });
      await start((page) => page.getByTestId("log").waitFor(), RELEASED);
      rmSync(directory, { recursive: true });
    });

    test.each([
      '{"view":"gone"}',
      '{"view":"constructor","memberTab":"gone","layout":"gone","dockSide":"gone","theme":7}',
      "null",
      "{",
    ])("the UI opens on the Cluster view when the stored settings are %s", async (stored) => {
      const window = await openWith(stored);
      await window.page.getByTestId("node-m1").waitFor();
      await window.close();
    });
  },
);
