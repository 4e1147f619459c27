/** The facts and settings of the Rehearse tab when the evidence about a cluster conflicts, with the built program. */
import type { Locator } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { membersBucket } from "../../core/recovery/backup/testing/clusters.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath } from "./browser.ts";
import { ProgramWindow, programIsBuilt } from "./program-window.ts";

const urlOf = (pod: string, port = 2380): string => `http://${pod}.etcd.apps.svc:${port}`;

describe.skipIf(chromiumPath === undefined || !programIsBuilt)(
  "a cluster's facts in Chromium (apt-get install chromium; npm run build)",
  { timeout: 600_000 },
  () => {
    test("can be decided in the settings, also if the backup alone gives no plan", async (context) => {
      const files = new TestBackups();
      const window = await ProgramWindow.open(300_000);
      onTestFinished(() => window.close().finally(() => files.close()));
      window.pictureOnFailure(context);
      const { page } = window;
      const part = (id: string): Locator => page.getByTestId(id);
      const accessible = async (): Promise<void> => expect(await violationsInThemes(page)).toEqual([]);
      const twins = [2380, 2390].map((port) => ({ name: "etcd-0", peerURLs: [urlOf("etcd-0", port)] }));
      const snapshot = await files.snapshot([["key", "value"]], { buckets: { members: membersBucket(twins) } });

      await part("sentence").waitFor();
      await window.drop(snapshot);
      await part("backup-rehearse").press("Enter");
      await page.getByText("nothing shows which is current. Add etcd's files under Change settings").waitFor();

      await part("rehearsal-settings").press("Enter");
      const members = `members=etcd-0=${urlOf("etcd-0")}`;
      await part("rehearsal-overrides").fill(`${members}\nnobody:host=a`);
      await part("rehearsal-apply").press("Enter");
      await page.getByText("no such member. The members are etcd-0.").waitFor();
      await accessible();
      await part("rehearsal-overrides").fill(
        `${members}\n\n--set learners=etcd-1=${urlOf("etcd-1")}\netcd-version=3.5.21 `,
      );
      await part("rehearsal-apply").press("Enter");

      await part("rehearsal-conflicts").getByText("The backup is of etcd 3.6, but an override says 3.5.21").waitFor();
      expect(await part("rehearsal-cluster").textContent()).toBe("A StatefulSet, etcd 3.5.21, 1 member");
      expect(await part("rehearsal-unsupported").textContent()).toContain("no commands");
      await page.getByText("(learner)").waitFor();
      await page.getByRole("dialog").waitFor({ state: "detached" });
      await accessible();
    });
  },
);
