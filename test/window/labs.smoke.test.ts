/**
 * Lab management in the UI, with real members: create from a template, switch, clone and delete, by mouse and by
 * keyboard. The first lab keeps running meanwhile.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { serveEndlessArchive } from "../../core/lab/testing/endless-archive.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "labs in Chromium (apt-get install chromium; npm run build)",
  { timeout: 120_000 },
  () => {
    let window: ProgramWindow;
    let page: Page;

    beforeEach(async () => {
      window = await ProgramWindow.open(60_000);
      ({ page } = window);
    }, 120_000);
    afterEach((context) => window?.closeAfter(context), 60_000);

    const violations = (): Promise<string[]> => violationsInThemes(page);
    const row = (name: string) => page.getByTestId("labs-list").getByRole("option").filter({ hasText: name });
    const shown = (name: string): Promise<void> => page.getByTestId("lab-menu").filter({ hasText: name }).waitFor();
    const led = (members: number): Promise<void> =>
      page
        .getByTestId("sentence")
        .getByText(`${members} of ${members} ${members === 1 ? "member" : "members"} serving.`)
        .waitFor();

    async function fromMenu(item: string): Promise<void> {
      await page.getByTestId("lab-menu").click();
      await page.getByRole("menuitem", { name: item }).click();
    }

    async function createFromTemplateAndSwitch(): Promise<void> {
      await led(1);
      await shown("lab");
      await fromMenu("New lab...");
      await page.getByTestId("lab-name").fill("With certificates");
      await page.getByTestId("template-tls").check();
      await page.getByTestId("lab-members").fill("0");
      await page.getByText("a lab must have 1 to 9 hosts").waitFor();
      await expect.poll(() => page.getByTestId("lab-create").isDisabled()).toBe(true);
      await page.getByTestId("lab-members").fill("1");
      await page.getByRole("radiogroup", { name: "etcd" }).getByRole("radio", { name: "3.6" }).click();
      expect(await violations()).toEqual([]);
      await page.getByTestId("lab-create").click();
      await page.getByText("This lab will start, and this window will switch to it.").waitFor();
      expect(await violations()).toEqual([]);
      await page.getByTestId("lab-go").click();
      await shown("With certificates");
      await led(1);
      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.type("env | grep -c ETCDCTL_; etcdctl put only/here 1\n");
      await page.getByTestId("view-keys").click();
      await page.getByTestId("key-list").getByText("only/").first().waitFor();
      // a reload keeps the lab and the view
      await page.reload();
      await shown("With certificates");
      await page.getByTestId("key-list").getByText("only/").first().waitFor();
    }

    /** The first lab has none of the other's data, and both are running. */
    async function switchBackAndList(): Promise<void> {
      await fromMenu("Switch to lab");
      await page.getByTestId("lab-go").click();
      await shown("lab");
      await led(1);
      await page.getByTestId("keys").getByText("No keys", { exact: true }).waitFor();
      await page.getByTestId("view-cluster").click();
      await fromMenu("All labs...");
      await row("With certificates").getByText("running").waitFor();
      await row("With certificates").getByText("etcd 3.6").waitFor();
      await row("lab").getByText("this window").waitFor();
      expect(await violations()).toEqual([]);
    }

    async function cloneAndDeleteByKeyboard(): Promise<void> {
      await page.getByTestId("labs-list").focus();
      await page.keyboard.press("End");
      await page.getByTestId("labs-clone").focus();
      await page.keyboard.press("Enter");
      await page.getByText("With certificates is running. Its members are stopped for a consistent copy").waitFor();
      await page.keyboard.type("Copy");
      await page.keyboard.press("Enter");
      await row("Copy").getByText("stopped").waitFor();
      expect(readdirSync(join(window.base, "labs")).filter((name) => !name.startsWith("."))).toEqual([
        "copy",
        "with-certificates",
      ]);
      await row("Copy").click();
      await page.getByTestId("labs-delete").focus();
      await page.keyboard.press("Enter");
      await page.getByTestId("lab-confirm").waitFor();
      await page.keyboard.type("copy");
      await expect.poll(() => page.getByTestId("lab-go").isDisabled()).toBe(true);
      for (let letter = 0; letter < 4; letter++) await page.keyboard.press("Backspace");
      await page.keyboard.type("Copy");
      expect(await violations()).toEqual([]);
      await page.keyboard.press("Enter");
      await page.getByText("Deleted Copy.").waitFor();
      await row("With certificates").getByText("running").waitFor();
      expect(readdirSync(join(window.base, "labs"))).toEqual(["with-certificates"]);
      await page.keyboard.press("Escape");
      await page.getByTestId("labs").waitFor({ state: "detached" });
    }

    test("a second lab is created, runs beside the first, and is cloned; the clone is deleted by typing its name", async () => {
      await createFromTemplateAndSwitch();
      await switchBackAndList();
      await cloneAndDeleteByKeyboard();
    });

    test("opening a saved lab shows its progress, and cancelling it leaves nothing behind", async () => {
      await led(1);
      const path = join(window.base, "big.qlab");
      const served = serveEndlessArchive(path);
      await fromMenu("All labs...");
      await page.getByRole("button", { name: "Open a saved lab..." }).click();
      await page.getByTestId("lab-path").fill(path);
      await page.getByTestId("lab-go").click();
      await page.getByText(/Extracting and verifying: \d+%/).waitFor();
      await page.getByRole("button", { name: "Cancel" }).click();
      await served;
      await expect
        .poll(() => readdirSync(join(window.base, "labs")).filter((name) => name.startsWith(".")), { timeout: 60_000 })
        .toEqual([]);
      await page.keyboard.press("Escape");
    });
  },
);
