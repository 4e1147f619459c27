/** Actions on the selected key, in the command palette and the key panel, must use the key's exact bytes. */
import type { Browser } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { chromiumPath } from "./browser.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

describe.skipIf(chromiumPath === undefined)("the palette (apt-get install chromium)", { timeout: 240_000 }, () => {
  let browser: Browser;
  let ui: RecordedWindow;

  beforeAll(async () => {
    browser = await browserForWindow();
  }, 240_000);
  afterAll(() => browser.close());
  beforeEach(async () => {
    ui = await RecordedWindow.open(browser);
  }, 120_000);
  afterEach(() => ui.close());

  test("Delete key deletes the selected key, even if its name is the base64 of another key", async () => {
    const { page, lab } = ui;
    const selected = btoa("abc");
    lab.keys.put("abc", "kept");
    await page.getByTestId("view-keys").click();
    await page.getByTestId("put").click();
    await page.getByTestId("put-key").fill(selected);
    await page.getByTestId("put-value").fill("one");
    await page.getByTestId("put-go").click();
    await page.getByTestId("key-value").getByText("one").waitFor();

    await ui.palette("Delete key");
    expect(await page.getByText("will be deleted").innerText()).toContain(`${selected} will be deleted`);
    await page.getByTestId("delete-go").click();
    await page.getByText("This key no longer exists.").waitFor();
    expect(lab.keys.get(selected)).toBeUndefined();
    expect(lab.keys.get("abc")).toBe("kept");
  });

  test("Edit writes to the selected key, even if its name is shown with escapes", async () => {
    const { page, lab } = ui;
    lab.keys.put("!a\tb", "one");
    await page.getByTestId("view-keys").click();
    await page.getByTestId("key-list").getByText("!a\\x09b").click();
    await page.getByTestId("key-value").getByText("one").waitFor();
    await page.getByRole("button", { name: "Edit" }).click();
    expect(await page.getByTestId("put-key").inputValue()).toBe("!a\\x09b");
    await page.getByTestId("put-value").fill("two");
    await page.getByTestId("put-go").click();
    await page.getByTestId("key-value").getByText("two").waitFor();
    expect(lab.keys.get("!a\tb")).toBe("two");
    expect(lab.keys.get("!a\\x09b")).toBeUndefined();
  });
});
