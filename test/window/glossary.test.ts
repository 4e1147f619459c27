/** The glossary in the UI: tooltips by pointer and keyboard, the dialog and the command palette. */
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { GLOSSARY, GLOSSARY_IDS, type GlossaryId } from "../../core/contract/glossary/terms.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

const definitionOf = (id: GlossaryId): string => GLOSSARY[id].definition.replaceAll("`", "");

describe.skipIf(chromiumPath === undefined)("the glossary (apt-get install chromium)", { timeout: 240_000 }, () => {
  let browser: Browser;
  let ui: RecordedWindow;
  let page: Page;
  let tooltip: Locator;

  beforeAll(async () => {
    browser = await browserForWindow();
  }, 240_000);
  afterAll(() => browser.close());
  beforeEach(async () => {
    ui = await RecordedWindow.open(browser);
    page = ui.page;
    tooltip = page.getByRole("tooltip");
  }, 120_000);
  afterEach(() => ui.close());

  const label = (id: GlossaryId, within = "main"): Locator => page.locator(`${within} [data-term=${id}]`).first();
  const isFocused = async (locator: Locator): Promise<boolean> =>
    (await locator.and(page.locator(":focus")).count()) === 1;
  const tabStops = (): Promise<string[]> =>
    page.evaluate("[...document.querySelectorAll('main [data-term][tabindex]')].map((one) => one.dataset.term)");

  /** Also checks that the tooltip is inside the viewport and that nothing covers its corners. */
  async function expectTooltip(id: GlossaryId): Promise<void> {
    await tooltip.getByText(definitionOf(id)).waitFor();
    const visible = await page.evaluate<boolean>(`(() => {
      const tooltip = document.querySelector("[role=tooltip]");
      const { left, right, top, bottom } = tooltip.getBoundingClientRect();
      return [left + 4, right - 4].every((x) => [top + 4, bottom - 4].every((y) => tooltip.contains(document.elementFromPoint(x, y))));
    })()`);
    expect(visible, id).toBe(true);
  }

  test("a tooltip opens on hover, stays open under the pointer, and closes when the pointer leaves", async () => {
    await label("commit-index").hover();
    await expectTooltip("commit-index");
    await tooltip.hover();
    await page.waitForTimeout(400);
    expect(await tooltip.count()).toBe(1);
    await page.mouse.move(0, 0);
    await tooltip.waitFor({ state: "detached" });
  });

  test("a tooltip opens on focus and describes its label; Escape closes only the tooltip", async () => {
    await page.getByTestId("node-m2").click();
    await page.getByTestId("page-m2").focus();
    await page.keyboard.press("Tab");
    await expectTooltip("election");
    await page.keyboard.press("Tab");
    await expectTooltip("commit-index");
    const focused = label("commit-index", "aside");
    expect(await focused.getAttribute("aria-describedby")).toBe(await tooltip.getAttribute("id"));
    expect(await violationsInThemes(page)).toEqual([]);

    await page.keyboard.press("Escape");
    await tooltip.waitFor({ state: "detached" });
    expect(await isFocused(focused)).toBe(true);
    expect(await focused.getAttribute("aria-describedby")).toBeNull();
    await page.keyboard.press("Escape");
    await page.getByTestId("details").waitFor({ state: "detached" });
  });

  test("Escape closes a tooltip under the pointer, and still has its usual effect", async () => {
    await page.getByTestId("node-m2").click();
    await page.getByTestId("details").waitFor();
    await label("commit-index").hover();
    await expectTooltip("commit-index");
    await page.keyboard.press("Escape");
    await tooltip.waitFor({ state: "detached" });
    await page.getByTestId("details").waitFor({ state: "detached" });
  });

  test("a tooltip closes when its label is removed", async () => {
    await label("fsync").focus();
    await expectTooltip("fsync");
    await page.keyboard.press("4");
    await tooltip.waitFor({ state: "detached" });
  });

  test("Tab stops at a term once, not once per member", async () => {
    for (const layout of ["Ring", "Rows"]) {
      await page.getByRole("radio", { name: layout }).click();
      const stops = await tabStops();
      expect(stops).toContain("commit-index");
      expect(stops).toEqual([...new Set(stops)]);
    }
  });

  test("every label has an unclipped tooltip in the smallest window, and none is inside a control", async () => {
    await page.setViewportSize({ width: 1024, height: 700 });
    for (const view of ["cluster", "log", "keys", "members", "watchers", "snapshots"]) {
      await page.getByTestId(`view-${view}`).click();
      const labels = page.getByTestId(view).locator("[data-term][tabindex]:visible");
      await labels.first().waitFor();
      for (const one of await labels.all()) {
        // In one step: labels that arrive with the view's data change which element this locator finds.
        await expectTooltip((await one.evaluate((term) => (term.focus(), term.dataset["term"]))) as GlossaryId);
      }
      expect(await ui.violations("nested-interactive", "aria-hidden-focus"), view).toEqual([]);
    }
  });

  test("the palette opens the glossary, whose search covers aliases and definitions", async () => {
    await ui.palette("glossary");
    const terms = page.getByTestId("glossary").locator("dt b");
    await terms.first().waitFor();
    expect(await terms.count()).toBe(GLOSSARY_IDS.length);
    expect(await violationsInThemes(page)).toEqual([]);

    await page.keyboard.type("write-ahead");
    await expect.poll(() => terms.allTextContents()).toEqual(["WAL"]);
    const search = page.getByRole("dialog").getByRole("searchbox");
    await search.fill("2380");
    await expect.poll(() => terms.allTextContents()).toEqual(["Peer URL"]);
    await search.fill("<b>(");
    await page.getByText('No term matches "<b>(".').waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
  });

  test("the palette lists every term, after the commands, and finds a term by its alias", async () => {
    const options = page.getByTestId("palette").getByRole("option");
    await page.keyboard.press("F1");
    await page.keyboard.type("glossary:");
    await expect.poll(() => options.count()).toBe(GLOSSARY_IDS.length);
    await page.getByTestId("palette").getByRole("combobox").fill("snapshot");
    await options.getByText("Glossary: Snapshot").waitFor();
    expect(await options.first().textContent()).not.toContain("Glossary");
    await page.keyboard.press("Escape");

    await ui.palette("recovery point");
    expect(await page.getByTestId("glossary").locator("dd").first().textContent()).toContain(definitionOf("rpo"));
  });
});
