/** The diagnosis in the Your cluster view, with the built program and the files of real etcd. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { realObservations } from "../diagnosis/real-observations.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { KEYS, powerLoss, realVersion } from "./power-loss.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const PATIENCE = { timeout: 120_000 };

describe.skipIf(chromiumPath === undefined || !programIsBuilt || realVersion === undefined)(
  "the diagnosis in Chromium (apt-get install chromium etcd-server; npm run build)",
  { timeout: 400_000 },
  () => {
    let files: TestBackups;
    let window: ProgramWindow;
    let page: Page;

    beforeAll(async () => {
      files = new TestBackups();
      await powerLoss(files.directory, 1);
    }, 300_000);
    afterAll(() => files.close());
    beforeEach(async () => {
      window = await ProgramWindow.open(PATIENCE.timeout);
      ({ page } = window);
      await page.getByTestId("terminal").waitFor();
    });
    afterEach((context) => window?.closeAfter(context), 60_000);

    const path = (name: string): string => join(files.directory, name);
    const card = (name: string): Locator => page.getByRole("group", { name, exact: true });
    const press = (name: string | RegExp): Promise<void> =>
      page.getByRole("button", { name, exact: true, disabled: false }).first().press("Enter");
    const shows = (id: string, words: string | RegExp): Promise<void> =>
      page.getByTestId(id).getByText(words).first().waitFor();

    async function accessible(): Promise<void> {
      expect(await violationsInThemes(page)).toEqual([]);
    }

    async function pick(button: string, name: string): Promise<void> {
      const chooser = page.waitForEvent("filechooser");
      await press(button);
      await (await chooser).setFiles(path(name));
    }

    async function close(): Promise<void> {
      await press("Close Diagnosis");
      await page.getByTestId("backup-choose").waitFor();
    }

    test("a dropped directory is salvaged, and the snapshot is saved and opened as a backup", async () => {
      await window.drop(path("m1/etcd"), path("m1.log"));
      await shows("diagnosis-verdict", "Data is at risk.");
      await card("Data directories").getByText("does not start", { exact: true }).waitFor();
      await card("Timeline").waitFor();
      await accessible();

      await press("Salvage the data");
      await shows("salvage-verdict", /^Exact up to revision \d+/);
      expect(await page.getByTestId("backups").innerText()).not.toContain(window.base);
      await accessible();
      const saved = await files.open(window.savedFile(() => press("Save the snapshot")));
      expect(saved.summary).toMatchObject({ digest: "valid", keys: KEYS });
      await press("Open as a backup");
      await shows("backup-badges", "will restore");

      await press("Close Diagnosis");
      await press("Close and delete");
      await page.getByRole("radio", { name: "Objects" }).click();
      await page.getByTestId("backup-rows").getByText("/shop/orders/10").click();
      await shows("backup-yaml", "order 10");
      await press("Close salvaged.db");
      await expect.poll(() => readdirSync(join(window.base, "labs")), PATIENCE).toEqual([]);
    });

    test("by keyboard: inputs are pasted, picked and removed, and an unknown log gets no cause", async () => {
      await page.keyboard.press("F1");
      await page.keyboard.type("diagnose your own\n");
      await press("Paste a log...");
      await page.keyboard.insertText("nginx: worker process started");
      await accessible();
      await press("Diagnose");
      await shows("diagnosis-verdict", "No cause found");
      expect(await card("Fix").count()).toBe(0);

      await pick("Add a directory...", "m1/etcd");
      await shows("diagnosis-verdict", "Data is at risk.");
      await press(/^Open as a backup: /);
      await shows("backups", /^data directory$/);
      await page.getByRole("radio", { name: "Objects" }).click();
      await shows("backup-matches", `${KEYS} objects`);
      await press("Close etcd");
      await press("Diagnosis");
      await press(/^Remove .*etcd$/);
      await shows("diagnosis-verdict", "No cause found");
      await pick("Add files...", "m1.log");
      await card("Fix").waitFor();
      await close();
    });

    test("the alternatives of a fix have their own headings, and the commands of the chosen platform", async () => {
      await page.keyboard.press("F1");
      await page.keyboard.type("diagnose your own\n");
      await press("Paste a log...");
      await page.keyboard.insertText("panic: walpb: crc mismatch");
      await press("Diagnose");
      await card("With a quorum").getByText("Remove the member from the cluster").waitFor();
      await card("Without a quorum").getByText("Keep every member").waitFor();
      const platform = page.getByRole("combobox", { name: "Platform" });
      await platform.press("ArrowDown");
      await card("With a quorum").getByText("manifests.stopped").first().waitFor();
      expect(await platform.evaluate((list) => list === document.activeElement)).toBe(true);
      await close();
    });

    test("an archive that is not a backup can be diagnosed", async () => {
      execFileSync("tar", ["czf", "bundle.tgz", "m1.log"], { cwd: files.directory });
      await window.drop(path("bundle.tgz"));
      await press("Diagnose it");
      await card("Fix").waitFor();
      await close();
    });

    test("a dropped file of a real host is drawn as a chain, with its broken link marked", async () => {
      writeFileSync(path("cp1.txt"), realObservations()["apiserver-unknown-flag.broken"]!);
      await window.drop(path("cp1.txt"));
      await shows("diagnosis-verdict", "unknown flag: --authorization-modes");
      const broken = page.getByTestId("diagnosis-chains").locator("[data-state=broken]");
      expect(await broken.getAttribute("data-link")).toBe("api-server");
      await accessible();
      await close();
    });

    test("a pasted log leads to its cause, and to the drill that practices the fix", async () => {
      const markup = "<b id=injected>";
      const log = readFileSync(path("m1.log"), "utf8").replaceAll("doesn't exist", `doesn't exist ${markup}`);
      await page.getByTestId("view-backups").click();
      await page.getByTestId("backup-choose").waitFor();
      await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(log)})`);
      await page.keyboard.press("ControlOrMeta+V");
      await card("Evidence").getByText(markup).first().waitFor();
      expect(await page.locator("#injected").count()).toBe(0);
      await card("Timeline").locator("[data-mark=evidence]", { hasText: "snapshot" }).first().waitFor();
      await card("What not to do").getByText(".snap files").waitFor();

      await press(/^Copy: .*quorum-lab salvage/);
      await page.getByText("Copied to the clipboard.").waitFor();
      await page.reload();
      await window.reloading(() => press("Practice in a drill"));
      await page.locator("[data-pane=drill]").getByText(/power/i).first().waitFor();
    });
  },
);
