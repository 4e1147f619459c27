/** Zones in the UI, with real members: creating a lab with zones, and the faults of a whole zone. */
import type { Locator, Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { violations } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "zones in Chromium (apt-get install chromium; npm run build)",
  { timeout: 300_000 },
  () => {
    let window: ProgramWindow;
    let page: Page;

    beforeEach(async () => {
      window = await ProgramWindow.open(60_000);
      ({ page } = window);
      await page.setViewportSize({ width: 1280, height: 800 });
      await page.getByTestId("welcome-close").click();
    }, 120_000);
    afterEach((context) => window?.closeAfter(context), 60_000);

    const press = async (...keys: string[]): Promise<void> => {
      for (const key of keys) await page.keyboard.press(key);
    };
    const palette = async (words: string): Promise<void> => {
      await press("F1");
      await page.keyboard.type(words);
      await press("Enter");
    };
    const field = (host: string): Locator => page.getByLabel(`Zone of ${host}`);
    const zone = (name: string): Locator => page.getByTestId(`zone-${name}`);
    const serving = (members: number): Promise<void> =>
      page.getByTestId("sentence").getByText(`${members} of 3 members serving.`).waitFor();
    const noFaults = (): Promise<void> => page.getByTestId("faults").getByText("None.").waitFor();

    /** Also checks that the list has no other row, and that the status bar counts it once. */
    async function onlyFault(words: string): Promise<Locator> {
      const rows = page.getByTestId("faults").getByRole("listitem");
      await rows.filter({ hasText: words }).waitFor();
      await expect.poll(() => rows.count(), { timeout: 60_000 }).toBe(1);
      await page.getByTestId("heal").filter({ hasText: "Heal 1 fault" }).waitFor();
      return rows.getByRole("button", { name: "Undo" });
    }

    /** The zones of a new lab follow its hosts, and are checked as they are typed. */
    async function createLab(): Promise<void> {
      await page.getByTestId("lab-menu").click();
      await page.getByRole("menuitem", { name: "New lab..." }).click();
      await page.getByTestId("lab-name").fill("Sites");
      await page.getByTestId("template-three-zones").check();
      await page.getByTestId("lab-members").fill("9");
      await page.getByText("m9").waitFor();
      expect(await field("m5").inputValue()).toBe("zone-b");
      await field("m2").fill("dc 2");
      await page.getByRole("alert").getByText("m2: a zone's name consists of letters").waitFor();
      expect(await page.getByTestId("lab-create").isDisabled()).toBe(true);
      const overflow =
        "(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)(document.querySelector('dialog'))";
      expect(await page.evaluate(overflow)).toBe(0);
      expect(await violations(page, { within: "dialog" })).toEqual([]);

      await page.getByTestId("template-three").check();
      await field("m1").focus();
      await press(..."dc1".split(""), "Tab", ..."dc2".split(""), "Tab", ..."dc1".split(""));
      await page.getByText("3 members in 2 zones").waitFor();
      await press("Enter");
      await page.getByText("This lab will start, and this window will switch to it.").waitFor();
      await page.getByTestId("lab-go").click();
      await serving(3);
      await page.getByTestId("view-cluster").click();
      await page.getByRole("group", { name: "m1 and m3 in zone dc1" }).waitFor();
    }

    /** A zone is isolated from its label, and only the zone can be reconnected. */
    async function isolateZone(): Promise<void> {
      await page.getByRole("button", { name: "Actions for zone dc2" }).focus();
      await press("Enter");
      await page.getByRole("menu", { name: "zone dc2" }).waitFor();
      await press("ArrowDown", "Enter");
      const undo = await onlyFault("zone dc2 is isolated");
      await zone("dc2").getByText("isolated").waitFor();
      await serving(2);
      expect(await page.getByTestId("join-m2").getAttribute("title")).toBe(
        "All of zone dc2 is isolated: reconnect the zone",
      );
      expect(await violations(page, { within: "main" })).toEqual([]);
      await undo.click();
      await noFaults();
      await serving(3);
    }

    /** The latency between two zones is drawn once, and 0 removes it. */
    async function addLatency(): Promise<void> {
      await palette("latency from zone dc1");
      await page.getByTestId("fault-amount").fill("-1");
      await page.getByText("Enter a whole number from 0 to 5,000").waitFor();
      await page.getByTestId("fault-amount").fill("35");
      await page.getByText("+35 ms one way, +70 ms round trip").waitFor();
      expect(await violations(page, { within: "dialog" })).toEqual([]);
      await press("Enter");
      await onlyFault("zones dc1 and dc2 have 35 ms");
      expect(await page.getByTestId("cluster").getByText("+35 ms").count()).toBe(1);
      await page.getByTestId("latency-zone-dc2").click();
      expect(await page.getByTestId("fault-amount").inputValue()).toBe("35");
      await page.getByTestId("fault-amount").fill("0");
      await press("Enter");
      await noFaults();
    }

    /** A zone is powered off in the rows, and a single host can come back first. */
    async function powerOffZone(): Promise<void> {
      await page.getByRole("radio", { name: "Rows" }).click();
      await page.getByTestId("power-zone-dc1").click();
      await onlyFault("zone dc1 is powered off");
      await zone("dc1").getByText("off", { exact: true }).waitFor();
      for (const host of ["m1", "m3"])
        await zone("dc1").locator(`[data-testid=member-${host}][data-health=bad]`).waitFor();
      expect(await violations(page, { within: "main" })).toEqual([]);
      await palette("power on m3");
      await zone("dc1").getByText("partly off").waitFor();
      await onlyFault("zone dc1 is powered off, except m3");
      await page.getByTestId("break").click();
      await page.getByTestId("break-power-zone-dc1").click();
      await noFaults();
      await serving(3);
    }

    /** The past has zones too, without their actions. */
    async function rewind(): Promise<void> {
      await page.getByTestId("rewind").click();
      await zone("dc1").locator("[data-testid=power-zone-dc1]:disabled").waitFor();
      expect(await page.getByTestId("isolate-zone-dc2").getAttribute("title")).toContain("while rewound");
    }

    test("a lab is created with zones, and each fault of a whole zone is injected and undone", async () => {
      await createLab();
      await isolateZone();
      await addLatency();
      await powerOffZone();
      await rewind();
    });
  },
);
