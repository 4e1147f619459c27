/** Leak test: after eight simulated hours, the UI uses about as much memory as after three. */
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { chromiumPath } from "./browser.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

const HOUR = 3600_000;
/** Simulated time per step of the recorded lab, which normally covers 100 ms. */
const STEP_MS = 4000;
const VIEWS = ["cluster", "log", "keys", "timeline", "members", "watchers", "snapshots"] as const;

describe.skipIf(chromiumPath === undefined)(
  "eight hours in Chromium (apt-get install chromium)",
  { timeout: 300_000 },
  () => {
    let browser: Browser;
    beforeAll(async () => {
      browser = await browserForWindow();
    });
    afterAll(() => browser.close());

    test("memory, DOM nodes and listeners do not grow while all views are opened repeatedly", async () => {
      let now = Date.now() - 8 * HOUR;
      const begin = now;
      const window = await RecordedWindow.open(
        browser,
        { live: false, now: () => now, keys: 2000, answers: false },
        { reducedMotion: "no-preference" },
      );
      const { page, lab } = window;
      const devtools = await window.context.newCDPSession(page);
      let round = 0;

      const after = async (hours: number): Promise<{ megabytes: number; nodes: number; listeners: number }> => {
        while (now - begin < hours * HOUR) {
          await page.getByTestId(`view-${VIEWS[round++ % VIEWS.length]!}`).click();
          for (let step = 0; step < 300; step++) {
            now += STEP_MS;
            lab.step();
            // let the UI keep up
            if (step % 50 === 0) await page.evaluate("new Promise(requestAnimationFrame)");
          }
          await lab.execute("fault.link", { from: "m1", to: "m2", kind: "delay", amount: 5 });
          lab.step();
          await lab.execute("fault.heal", {});
        }
        await page.getByTestId("view-cluster").click();
        // wait for prefetching and message animations to finish, however long that takes under load
        await page.waitForTimeout(1500);
        await expect.poll(() => page.locator(".flight").count()).toBe(0);
        return settled();
      };
      /** Collects garbage until the DOM node count stops falling: detached elements may take several collections. */
      const settled = async (before = Infinity): Promise<{ megabytes: number; nodes: number; listeners: number }> => {
        await devtools.send("HeapProfiler.collectGarbage");
        const { usedSize } = await devtools.send("Runtime.getHeapUsage");
        const { nodes, jsEventListeners } = await devtools.send("Memory.getDOMCounters");
        return nodes < before ? settled(nodes) : { megabytes: usedSize / 1e6, nodes, listeners: jsEventListeners };
      };
      const three = await after(3);
      const eight = await after(8);
      expect(eight.megabytes - three.megabytes).toBeLessThan(3);
      expect(eight.nodes).toBeLessThan(three.nodes * 1.3);
      expect(eight.listeners).toBeLessThan(three.listeners * 1.3);
      await window.close();
    });
  },
);
