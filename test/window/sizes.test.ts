/** The UI stays usable at scale: a million log entries, ten thousand events per second, and 1 MiB values. */
import { resolve } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { serveUi } from "../../core/lab/ui-server/serve-ui.ts";
import { REDUCED_MOTION, chromiumPath } from "./browser.ts";
import { FloodedLab } from "./flooded-lab.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

describe.skipIf(chromiumPath === undefined)(
  "large data in Chromium (apt-get install chromium)",
  { timeout: 120_000 },
  () => {
    let browser: Browser;
    beforeAll(async () => {
      browser = await browserForWindow();
    });
    afterAll(() => browser.close());

    test("each view stays small and responsive through a million log entries and as many messages", async () => {
      const lab = new FloodedLab();
      const served = await serveUi({ host: lab, directory: resolve("dist/window"), port: 0 });
      const page = await browser.newPage(REDUCED_MOTION);
      page.setDefaultTimeout(60_000);
      await page.goto(served.url);
      const rows = (list: string): Promise<number> => page.getByTestId(list).getByRole("option").count();
      /** Writes 250,000 puts while this view is open. */
      const flood = async (view: string): Promise<void> => {
        await page.getByTestId(`view-${view}`).click();
        for (let batch = 0; batch < 25; batch++) {
          lab.write(10_000);
          // let the UI keep up
          await page.evaluate("new Promise(requestAnimationFrame)");
        }
      };
      await flood("cluster");
      await flood("keys");
      expect(await rows("key-list")).toBeLessThan(60);
      await flood("timeline");
      expect(await rows("event-list")).toBeLessThan(60);
      await page.getByTestId("timeline").getByText("2,000 events").waitFor();
      await flood("log");
      await page
        .getByTestId("log")
        .getByText(`${lab.lastIndex.toLocaleString("en-US")} entries`)
        .waitFor();
      expect(lab.lastIndex).toBeGreaterThan(1_000_000);
      expect(await page.getByTestId("log").getByRole("gridcell").count()).toBeLessThan(300);
      expect(await rows("entry-list")).toBeLessThan(60);
      await page.getByTestId("entry-list").getByRole("option").first().click();
      await page
        .getByTestId("entry-why")
        .getByText(/^It is committed: a leader has replicated an entry from its own term/)
        .waitFor();
      const devtools = await page.context().newCDPSession(page);
      await devtools.send("HeapProfiler.collectGarbage");
      expect((await devtools.send("Runtime.getHeapUsage")).usedSize / 1e6).toBeLessThan(60);
      await page.close();
      lab.stop();
      await served.close();
    });

    test("a 1 MiB value is truncated with a notice, and its history shows only the changes", async () => {
      const window = await RecordedWindow.open(browser, { live: false });
      const { page, lab } = window;
      const lines = Object.fromEntries(Array.from({ length: 40_000 }, (_, at) => [`line-${at}`, "0123456789"]));
      for (const mode of ["calm", "steady", "careful"])
        lab.write("large", JSON.stringify({ ...lines, "line-30000": mode }));
      lab.step();
      await page.getByTestId("view-keys").click();
      await page.getByTestId("keys-filter").fill("large");
      await page.getByTestId("key-list").getByRole("option").first().click();
      await page.getByText(/^Showing the first 65,536 of 1,\d+,\d+ bytes\.$/).waitFor();
      await page.getByTestId("key-history").getByRole("button").first().click();
      await page.getByTestId("key-history").getByText('+  "line-30000": "careful",').waitFor();
      await expect.poll(() => page.getByTestId("key-history").getByRole("paragraph").allInnerTexts()).toHaveLength(11);
      await window.close();
    });
  },
);
