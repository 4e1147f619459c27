/** From a backup file to a runbook in the Your cluster view, with the built program. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Locator } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { kubeadmNodes } from "../../core/recovery/backup/testing/clusters.ts";
import { SCENARIOS } from "../../core/contract/rehearsal/state.ts";
import { leaveToNightly } from "../nightly.ts";
import { KUBEADM_CONFIGS, MockWebhook, userSnapshot } from "../rehearsal/user-cluster.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

/** test/released/opens-d78c246f.test.ts runs the scenarios that need three kubeadm hosts, without the UI. */
const isFullSize = process.env["RUNBOOK_LAYOUTS"] === "all";
const NAMES = isFullSize ? ["cp-a", "cp-b", "cp-c"] : ["cp-a"];
const NEED_PEERS = ["lost-quorum", "replace-member"];
const LAST_ADDRESS = `192.0.2.1${NAMES.length}`;

if (!isFullSize) leaveToNightly("runbooks", "a rehearsal of three members in Chromium");

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "a rehearsal in Chromium (apt-get install chromium; npm run build)",
  { timeout: 1_200_000 },
  () => {
    test("goes from a kubeadm cluster's snapshot through all scenarios to the runbook", async (context) => {
      const [files, webhook] = [new TestBackups(), new MockWebhook()];
      const window = await ProgramWindow.open(600_000);
      onTestFinished(async () => {
        webhook.close();
        await window.close().finally(() => files.close());
      });
      window.pictureOnFailure(context);
      const { page } = window;
      const part = (id: string): Locator => page.getByTestId(id);
      const accessible = async (): Promise<void> => expect(await violationsInThemes(page)).toEqual([]);
      const copies = (): string[] =>
        readdirSync(join(window.base, "labs"), { recursive: true, encoding: "utf8" }).filter((path) =>
          path.endsWith("snapshot.db"),
        );
      const snapshot = await userSnapshot(files, NAMES, [
        ...kubeadmNodes(NAMES, "/mnt/etcd"),
        ...KUBEADM_CONFIGS,
        await webhook.listen(),
      ]);

      await part("sentence").waitFor();
      await window.drop(snapshot);
      await part("backup-rehearse").press("Enter");
      await part("rehearsal-all").and(page.locator(":focus")).waitFor();
      expect(await part("rehearsal-cluster").textContent()).toBe(
        `kubeadm, etcd 3.6.4, ${isFullSize ? "3 members" : "1 member"}`,
      );

      await part("rehearsal-settings").press("Enter");
      await page.getByLabel("Namespace to delete").fill("nope");
      await page.keyboard.press("Enter");
      await page.getByText("The backup has no namespace nope").waitFor();
      await accessible();
      await page.getByLabel("Namespace to delete").fill("payments");
      await page.keyboard.press("Enter");
      await page.getByRole("dialog").waitFor({ state: "detached" });

      await part("rehearsal-all").press("Enter");
      await part("rehearsal-all").getByText("Cancel").waitFor();
      // The backend runs it, so a reload changes nothing.
      await page.reload();
      for (const scenario of SCENARIOS) {
        const card = part(`scenario-${scenario}`);
        if (!isFullSize && NEED_PEERS.includes(scenario)) {
          expect(await card.getByRole("button").count()).toBe(0);
          continue;
        }
        await card.locator("summary, [role=alert]").waitFor();
        const text = await card.textContent();
        expect(await card.getByRole("status").innerText(), text ?? "").toBe("Passed");
        expect(text).toMatch(/keys equal those of the backup\s*all \d{3} keys/);
      }
      expect([webhook.connections, copies()]).toEqual([0, []]);
      await part("scenario-total-loss").locator("summary").press("Enter");
      await accessible();

      await part("runbook-preview").press("Enter");
      await part("runbook-text").getByText("--bump-revision").first().waitFor();
      await accessible();
      await page.keyboard.press("Escape");
      await page.getByRole("dialog").waitFor({ state: "detached" });
      const runbook = await window.saved(() => part("runbook-save").press("Enter"));
      for (const text of [
        `${NAMES.at(-1)}=https://${LAST_ADDRESS}:2380`,
        "/mnt/etcd",
        ...(isFullSize ? ["--force-new-cluster"] : []),
        "-n payments",
        "in the lab",
      ])
        expect(runbook).toContain(text);
      expect(runbook).not.toMatch(/not rehearsed|127\.0\.[1-9]/i);

      await page.getByRole("button", { name: "Do it by hand: Deleted namespace" }).press("Enter");
      await part("drill-pane").getByText(LAST_ADDRESS).waitFor();
      await part("terminal-input-m1").and(page.locator(":focus")).waitFor();
      await page.keyboard.type("quorum-lab backup extract snapshot.db -n payments | kubectl apply -f -\n");
      // Finishing any earlier would ask for confirmation.
      await part("drill-pane").getByText("All checks pass.").waitFor();
      await accessible();
      await part("drill-finish").press("Enter");
      await part("debrief").getByText("Passed: 100 of 100 points").waitFor();
      await accessible();
      await window.reloading(() => part("drill-runbook").press("Enter"));
      await part("scenario-deleted-namespace")
        .getByText(/^By hand, /)
        .waitFor();
      await expect.poll(copies, { timeout: 120_000 }).toEqual([]);
      expect(webhook.connections).toBe(0);

      await page.getByRole("button", { name: "Run Total loss unattended" }).press("Enter");
      await part("rehearsal-all").getByText("Cancel").waitFor();
      await page.getByRole("button", { name: `Close ${basename(snapshot)}` }).press("Enter");
      await page.getByRole("button", { name: "Stop and close" }).press("Enter");
      await page.getByText("Drop an etcd backup here").waitFor();
      await window.drop(snapshot);
      await part("backup-rehearse").press("Enter");
      await part("scenario-deleted-namespace").getByText("deletes the namespace payments").waitFor();
      expect(await part("scenario-deleted-namespace").locator("summary").allInnerTexts()).toEqual([
        expect.stringMatching(/^Unattended, passed, /),
        expect.stringMatching(/^By hand, passed, /),
      ]);
      expect(await part("scenario-total-loss").getByRole("status").innerText()).toBe("Passed");
      const stored = readdirSync(window.base, { recursive: true, encoding: "utf8" })
        .filter((path) => basename(dirname(path)) === "rehearsals")
        .map((path) => readFileSync(join(window.base, path), "utf8"));
      expect(stored).toEqual([expect.stringContaining("deleted-namespace")]);
      expect(stored[0]).not.toMatch(/payments|cp-a|192\.0\.2|\/registry|\/mnt/);
    });
  },
);
