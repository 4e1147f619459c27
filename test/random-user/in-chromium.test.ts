/** A sample of the random user's sequences, in the real page and with real double clicks. */
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { missing } from "../shell/quorum-lab.ts";
import { chromiumPath, launchChromium } from "../window/browser.ts";
import { BrowserUser } from "./browser-user.ts";
import { sequenceOf } from "./plan.ts";
import { play } from "./play.ts";

describe.skipIf(chromiumPath === undefined || missing.length > 0)(
  "a random user in Chromium (apt-get install chromium; npm run build)",
  { timeout: 1_200_000 },
  () => {
    let browser: Browser;
    beforeAll(async () => void (browser = await launchChromium()), 120_000);
    afterAll(() => browser?.close());

    it.for([
      { seed: 0, clicks: ["fault.heal", "labs.save"] },
      { seed: 2, clicks: ["drill.hint", "drill.finish"] },
    ])("acts once for each double click, and loses nothing: seed $seed", async ({ seed, clicks }) => {
      const user = new BrowserUser(browser);
      await play(sequenceOf(seed, 40), 0, () => user);
      expect(user.clicked).toEqual(expect.arrayContaining(clicks));
    });
  },
);
