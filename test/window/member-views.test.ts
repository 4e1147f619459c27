/** The Snapshots, Members and Watchers views on the recorded lab, including keyboard use and accessibility. */
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { CommandError } from "../../core/contract/backend.ts";
import { violationsInThemes } from "./axe.ts";
import { chromiumPath, DISABLE_IDLE_CALLBACKS } from "./browser.ts";
import type { RecordedLab, RecordedLabOptions } from "../../renderer/testing/recorded-lab.ts";
import { browserForWindow, RecordedWindow } from "./recorded-window.ts";

describe.skipIf(chromiumPath === undefined)(
  "the views of members, watchers and snapshots in Chromium (apt-get install chromium)",
  { timeout: 240_000 },
  () => {
    let browser: Browser;
    let window: RecordedWindow;
    let page: Page;
    let lab: RecordedLab;

    beforeAll(async () => {
      browser = await browserForWindow();
    });
    afterAll(() => browser.close());

    async function open(options: RecordedLabOptions = {}): Promise<void> {
      window = await RecordedWindow.open(
        browser,
        options,
        {},
        async (blank) => void (await blank.addInitScript(DISABLE_IDLE_CALLBACKS)),
      );
      ({ page, lab } = window);
      await page.getByTestId("live").getByText("Live", { exact: true }).waitFor();
    }

    afterEach(() => window.close());

    async function clean(place: string): Promise<void> {
      expect([place, await violationsInThemes(page)]).toEqual([place, []]);
    }
    const options = (list: string): ReturnType<Page["getByRole"]> => page.getByTestId(list).getByRole("option");

    test("lists snapshots; a corrupt one shows the offset, and the expected and actual values", async () => {
      await open();
      await page.getByTestId("view-snapshots").click();
      await expect.poll(() => options("snapshot-list").count()).toBe(3);
      await page.getByTestId("snapshots-own").click();
      await expect.poll(() => options("snapshot-list").count()).toBe(4);
      await options("snapshot-list").filter({ hasText: "/opt/cut-short.db" }).click();
      const damage = page.getByTestId("damage");
      await damage.getByText("/opt/cut-short.db at offset 614,400", { exact: true }).waitFor();
      await damage.getByText("1228800 bytes", { exact: true }).waitFor();
      await expect.poll(() => page.getByTestId("snapshot-restore").count()).toBe(0);
      await clean("damaged");
    });

    test("a hundred thousand differences are paged, filtered by kind, and open with both values; few rows exist at a time", async () => {
      await open({ differences: 100_000 });
      await page.getByTestId("view-snapshots").click();
      await options("snapshot-list").filter({ hasText: "/root/snapshot.db" }).click();
      await page.getByTestId("snapshot-compare").click();
      await page.getByTestId("diff-sum").getByText("33,334 added").waitFor();
      const list = page.getByTestId("diff-list");
      await options("diff-list").first().click();
      await page.keyboard.press("End");
      await list.getByText("/shop/carts/099999").waitFor();
      expect(await options("diff-list").count()).toBeLessThan(60);
      await page.keyboard.press("Home");
      await page.getByTestId("diff-sum").getByText("33,334 added").click();
      await page.getByTestId("diff-sum").getByText("33,333 removed").click();
      await options("diff-list").filter({ hasText: "/shop/carts/000001" }).click();
      await page.getByTestId("diff-values").getByText('"items": 4').waitFor();
      await expect.poll(() => list.getByText("removed").count()).toBe(0);
      await clean("difference");
    });

    test("a changed Kubernetes object is compared as YAML", async () => {
      await open({ differences: 3 });
      const execute = lab.execute.bind(lab);
      const yaml = { from: "spec:\n  replicas: 1", to: "spec:\n  replicas: 4" };
      const values = { from: btoa("k8s\0\x01"), to: btoa("k8s\0\x04"), yaml };
      lab.execute = (name, args) => (name === "snapshots.values" ? Promise.resolve(values) : execute(name, args));
      await page.getByTestId("view-snapshots").click();
      await options("snapshot-list").filter({ hasText: "/root/snapshot.db" }).click();
      await page.getByTestId("snapshot-compare").click();
      await options("diff-list").filter({ hasText: "changed" }).click();
      await expect
        .poll(() => page.getByTestId("diff-values").getByRole("paragraph").allTextContents())
        .toEqual([" spec:", "−  replicas: 1", "+  replicas: 4"]);
    });

    test("a snapshot is saved with a dialog; restoring puts the command into the terminal and does not send it", async () => {
      await open();
      await page.getByTestId("view-snapshots").click();
      await page.getByTestId("snapshot-save").click();
      await page.getByTestId("snapshot-path").fill("/opt/before.db");
      await page.keyboard.press("Enter");
      await options("snapshot-list").filter({ hasText: "/opt/before.db" }).waitFor();
      await page.getByTestId("snapshot-restore").click();
      const terminal = page.locator(".xterm-rows").first();
      await expect
        .poll(async () => (await terminal.innerText()).replace(/\s+/g, " "))
        .toContain("etcdutl snapshot restore /opt/before.db --name m1");
      expect((await terminal.innerText()).match(/root@m1/g)).toHaveLength(1);
    });

    test("a member's page opens from the inspector, with charts, configuration and a live log filtered by level and text", async () => {
      await open();
      await page.getByTestId("node-m2").click();
      await page.getByTestId("page-m2").click();
      await page.getByTestId("members").getByRole("heading", { name: "m2", exact: true }).waitFor();
      await page.getByTestId("chart-fsync").getByRole("img").waitFor();
      await clean("metrics");
      await page.getByRole("radio", { name: "Configuration" }).click();
      await page.getByTestId("configuration").getByText("/etc/etcd/etcd.conf.yml").first().waitFor();
      await page.getByTestId("configuration").getByText("snapshot-count").waitFor();
      await clean("configuration");
      await page.getByRole("radio", { name: "Log", exact: true }).click();
      await page.getByTestId("log-lines").getByText("compact tree index").first().waitFor();
      await page.getByRole("radio", { name: "Warn" }).click();
      await expect.poll(() => options("log-lines").count()).toBe(2);
      await page.getByTestId("log-filter").fill("quorum");
      await options("log-lines").click();
      await page.getByTestId("log-detail").getByText("term=2").waitFor();
      await clean("log");
      expect(lab.views.looked).toContain("journal m2");
      await page.getByRole("radio", { name: "Metrics" }).click();
      await expect.poll(() => lab.views.looked.size).toBe(0);
    });

    test("explores the data directory: WAL records, a Raft snapshot, buckets and pages", async () => {
      await open();
      await page.getByTestId("view-members").click();
      await page.getByRole("radio", { name: "Disk" }).click();
      await options("disk-files").filter({ hasText: ".wal" }).click();
      await page.getByTestId("wal-count").getByText("3,000 records").waitFor();
      await options("wal-rows").nth(2).click();
      await page.getByTestId("wal-detail").getByText("entry conf-change").waitFor();
      await page.keyboard.press("End");
      await page.getByTestId("wal-rows").getByText("/shop/carts/2 = 26 bytes").first().waitFor();
      await clean("wal");
      await options("disk-files").filter({ hasText: ".snap" }).click();
      await page.getByTestId("snap-file").getByText("1,000").waitFor();
      await options("disk-files").filter({ hasText: "snap/db" }).click();
      await page.getByTestId("database-facts").getByText("current").waitFor();
      await page.getByTestId("bucket-key").click();
      await options("pairs").first().click();
      await clean("buckets");
      await page.getByRole("radio", { name: "Pages" }).click();
      await options("page-rows").nth(3).click();
      await page.getByTestId("page-facts").getByText("leaf").waitFor();
      await clean("pages");
    });

    test("watchers show their lag; a lease counts down, lists its keys, and can be revoked", async () => {
      await open();
      await page.getByTestId("view-watchers").click();
      const first = options("watcher-list").first();
      await first.getByText(/behind$/).waitFor();
      await expect.poll(() => first.innerText()).toContain("/shop/carts/1");
      await page.getByTestId("watcher-list").getByText("/registry/*").waitFor();
      await options("lease-list").first().click();
      await page.getByTestId("lease-deletes").getByText("these 2 keys are deleted").waitFor();
      const left = async (): Promise<number> =>
        Number(/(\d+) s/.exec(await options("lease-list").first().innerText())?.[1]);
      const before = await left();
      await expect.poll(left).toBeLessThan(before);
      await clean("watchers");
      await page.getByTestId("lease-revoke").click();
      await page.getByText("This lease has expired or was revoked").waitFor();
      await options("lease-list").first().click();
      await page.keyboard.press("Delete");
      await expect.poll(() => options("lease-list").count()).toBe(1);
    });

    test("step mode is listed as an active fault, and H exits it", async () => {
      await open();
      await page.getByTestId("step").click();
      await page.getByTestId("step-queue").waitFor();
      await page.getByTestId("faults").getByText("step mode", { exact: true }).waitFor();
      await page.keyboard.press("h");
      await page.getByTestId("step-queue").waitFor({ state: "detached" });
      await page.getByTestId("faults").getByText("step mode", { exact: true }).waitFor({ state: "detached" });
    });

    test("the sign-in dialog reports rejected credentials and closes on success", async () => {
      await open();
      await page.keyboard.press("F1");
      await page.keyboard.type("read keys as a user");
      await page.keyboard.press("Enter");
      await page.getByTestId("user-name").fill("nobody");
      await page.getByTestId("user-password").fill("x");
      await page.getByTestId("user-go").click();
      await page.getByRole("dialog").getByText("authentication failed").waitFor();
      await page.getByTestId("user-name").fill("root");
      await page.getByTestId("user-go").click();
      await page.getByRole("dialog").waitFor({ state: "detached" });
    });

    test("views show an empty state without members, and disable actions while disconnected", async () => {
      await open({ empty: true });
      await page.getByTestId("view-members").click();
      await page.getByText("No members", { exact: true }).waitFor();
      await page.getByTestId("view-snapshots").click();
      await page.getByText("No snapshot files yet").waitFor();
      await clean("empty");
      // without a leader the terminal's code loads late; it must not be loading when the backend stops
      await expect
        .poll(() =>
          page.evaluate<number>(
            `performance.getEntriesByType("resource").filter((one) => /(terminal-session|xterm).*js$/.test(one.name) && one.responseEnd > 0).length`,
          ),
        )
        .toBe(2);
      await window.served.close();
      await page.getByTestId("disconnected").waitFor();
      await expect.poll(() => page.getByTestId("snapshot-save").isDisabled()).toBe(true);
      // a view that is not loaded yet is not requested while the backend is down
      await page.getByTestId("view-log").click();
      await page.getByText("This part of the UI is not loaded yet").waitFor();
      await window.serveAgain();
      await page.getByText("No entries yet").waitFor();
    });

    test("each view reports why a read failed; leases stay listed after a disconnect", async () => {
      await open({});
      const execute = lab.execute.bind(lab);
      lab.execute = (name, args) =>
        /^(keys|snapshots|disk|member|drills?|kubernetes)\./.test(name)
          ? Promise.reject(new CommandError("unavailable", "no member answered"))
          : execute(name, args);
      for (const [view, words] of [
        ["keys", "Could not read the keys."],
        ["snapshots", "Could not list the snapshots."],
        ["members", "Could not load the data."],
        ["kubernetes", "Could not read the objects."],
        ["drills", "Could not load the drills."],
      ] as const) {
        await page.getByTestId(`view-${view}`).click();
        await page.getByTestId(view).getByText(words).waitFor();
        await page.getByTestId(view).getByText("no member answered").first().waitFor();
        await page
          .getByTestId(view)
          .getByRole("button", { name: view === "members" ? "Refresh" : "Try again" })
          .first()
          .waitFor();
      }
      await page.getByTestId("view-watchers").click();
      const leases = page.getByTestId("lease-list").getByRole("option");
      await leases.first().waitFor();
      await window.served.close();
      await page.getByTestId("disconnected").waitFor();
      await expect.poll(() => leases.count()).toBe(3);
    });
  },
);
