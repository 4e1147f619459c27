/** The map of incidents, for a learner and for a class, by keyboard. SHOTS=DIR saves screenshots in both themes. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, it, onTestFinished, type TestContext } from "vitest";
import { CHAIN } from "../../core/contract/diagnosis/chain.ts";
import type { IncidentSummary } from "../../core/contract/drills/incidents.ts";
import { DrillLibrary } from "../../core/drills/index.ts";
import type { Progress } from "../../core/drills/progress.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const library = new DrillLibrary(resolve("resources/drills"));
const catalog = library.incidents.onCall();
/** Seven for each link, as if from a class that the learner has removed. */
const MET: IncidentSummary[] = CHAIN.flatMap((component) =>
  Array.from({ length: 7 }, (_, n) => ({
    name: `${component}-${n}`,
    title: `Cause ${n} of an outage in the link ${component}`,
    component,
  })),
);

/** @param solvedOf one in this many incidents is solved */
const recordOf = (learner: string, solvedOf: number): Progress => ({
  version: 2,
  learner,
  attempts: MET.map((incident, at) => ({
    ...{ drill: "on-call", seed: 1, at, seconds: 9, passed: at % solvedOf === 0, points: 0, hints: 0, dangers: [] },
    ...{ lost: -1, outageMs: -1, incidents: [incident] },
  })),
});

function write(path: string, value: unknown): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, JSON.stringify(value));
  return path;
}

async function open(context: TestContext, record?: Progress): Promise<ProgramWindow> {
  const window = await ProgramWindow.open(120_000, (base) => {
    if (record !== undefined) write(join(base, "data/quorum-lab/drills.json"), record);
    return [];
  });
  onTestFinished(() => window.closeAfter(context));
  await window.page.setViewportSize({ width: 1280, height: 800 });
  return window;
}

async function look(page: Page, name: string): Promise<void> {
  const shots = process.env["SHOTS"];
  for (const colorScheme of shots === undefined ? [] : (["dark", "light"] as const)) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: join(shots!, `map-${name}-${colorScheme}.png`), animations: "disabled" });
  }
  expect(await violationsInThemes(page), name).toEqual([]);
}

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "the map of incidents in Chromium (apt-get install chromium; npm run build)",
  { timeout: 400_000 },
  () => {
    it("counts the incidents for a new learner, names none, and starts the hard level", async (context) => {
      const { page } = await open(context);
      await page.getByTestId("view-drills").click();
      await page.getByTestId("chain-map").getByText(`${catalog.length} not met`).waitFor();
      await look(page, "empty");
      await page.getByTestId(`chain-${catalog[0]!.component}`).click();
      await page.getByTestId("chain-incidents").waitFor();
      expect(await page.content()).not.toContain(catalog[0]!.title);
      await page.getByTestId("on-call-start").focus();
      await press(page, "Tab", "Enter");
      await page
        .getByText(`Preparing the drill: ${library.read("on-call-hard", 1).title}`)
        .first()
        .waitFor();
    });

    it("names what a learner has met, and what a class has met", async (context) => {
      const window = await open(context, recordOf("Ada", 2));
      const { page, base } = window;
      const incidents = page.getByTestId("chain-incidents");
      await page.getByTestId("view-drills").click();
      await page.getByTestId("on-call-start-hard").focus();
      await look(page, "full");
      await press(page, "Tab", "End", "Home", "ArrowRight", "Enter");
      await incidents.getByText("Cause 0 of an outage in the link runtime").waitFor();
      expect(await incidents.getByRole("img", { name: "solved", exact: true }).count()).toBe(3);
      await look(page, "link");
      await press(page, "Tab");
      expect(await page.locator(":focus").getAttribute("type")).toBe("search");

      await window.drop(write(join(base, "results.json"), [recordOf("Ada", 2), recordOf("Bob", 3)]));
      await page.getByTestId("class-overview").getByTestId("chain-host").press("Enter");
      expect(await incidents.getByText("met by 2, solved by 2").count()).toBe(2);
      await incidents.scrollIntoViewIfNeeded();
      await look(page, "class");
    });
  },
);
