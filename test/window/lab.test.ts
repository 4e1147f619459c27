/**
 * End-to-end test with `npm start`, a browser and three real members: types the playbook into the terminal, kills the
 * leader, and restores the cluster from a snapshot. Screenshots of every view in both themes go to test/screens.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFailed } from "vitest";
import { scenario } from "../scenario.ts";
import { waitUntil } from "../deadline.ts";
import { chromiumPath, launchChromium } from "./browser.ts";

const screens = resolve("test/screens");

/** Polls until `found` returns a value. */
async function eventually<T>(
  what: string,
  found: () => T | undefined | Promise<T | undefined>,
  timeoutMs = 30_000,
): Promise<T> {
  return waitUntil(found, () => `timed out waiting for ${what}`, { timeoutMs });
}

describe.skipIf(chromiumPath === undefined)(
  "the lab in Chromium (apt-get install chromium)",
  { timeout: 300_000 },
  () => {
    let directory: string;
    let lab: ChildProcess;
    let output = "";
    let browser: Browser;
    let page: Page;
    const errors: string[] = [];

    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), "quorum-lab-window-"));
      mkdirSync(screens, { recursive: true });
      lab = spawn("npm", ["start", "--silent", "--", "--browser", "--no-open", "--lab", join(directory, "lab")], {
        stdio: ["ignore", "pipe", "pipe"],
        detached: true,
        // UI settings are stored in the application directory
        env: { ...process.env, XDG_DATA_HOME: join(directory, "data") },
      });
      for (const stream of [lab.stdout!, lab.stderr!])
        stream.on("data", (chunk: Buffer) => (output += chunk.toString()));
      const url = await eventually(
        "the lab's address",
        () => /^Quorum Lab: (http:\/\/127\.0\.0\.1:\d+\/#\S{22,})$/m.exec(output)?.[1],
        160_000,
      );
      browser = await launchChromium();
      page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
      page.setDefaultTimeout(60_000);
      page.on("pageerror", (error) => errors.push(error.message));
      page.on("console", (message) => {
        if (message.type() === "error") errors.push(message.text());
      });
      await page.goto(url);
      // a stale build is rebuilt first
    }, 180_000);

    afterAll(async () => {
      await browser?.close();
      const ended = lab.exitCode === null ? once(lab, "exit") : undefined;
      if (ended !== undefined) process.kill(-lab.pid!, "SIGINT");
      await ended;
      rmSync(directory, { recursive: true, force: true });
      expect(errors).toEqual([]);
    });

    // a screenshot explains a failure better than the timeout message
    beforeEach(({ task }) => {
      onTestFailed(async () => {
        await page.screenshot({ path: join(screens, `failed-${task.name.slice(0, 30).replace(/\W+/g, "-")}.png`) });
      });
    });

    const sentence = async (pattern: RegExp): Promise<void> => {
      await eventually(`the sentence ${String(pattern)}`, async () =>
        pattern.test(await page.getByTestId("sentence").innerText()) ? true : undefined,
      );
    };
    const terminal = (): Promise<string> => page.locator(".xterm-rows").first().innerText();
    /** Types a line and waits for the given output. */
    const type = async (line: string, appears?: RegExp): Promise<void> => {
      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.type(`${line}\n`);
      if (appears !== undefined)
        await eventually(`${String(appears)} after ${line}\n${await terminal()}`, async () =>
          appears.test(await terminal()) ? true : undefined,
        );
    };
    const leader = (): Promise<string> =>
      eventually("a leader", async () =>
        (await page.locator('[data-role="leader"]').first().getAttribute("data-testid"))?.replace("member-", ""),
      );

    scenario("a session with the playbook", 300_000, (step) => {
      step("shows three members and one leader, and prints where they listen", async () => {
        await sentence(/^3 of 3 members serving\. m[123] is leader in term \d+/);
        await expect.poll(() => page.locator('[data-testid^="node-"]').count()).toBe(3);
        await expect.poll(() => page.locator('[data-role="leader"]').count()).toBe(1);
        await eventually("the members' addresses", () =>
          /^m1\thttp:\/\/[\d.]+:\d+$/m.test(output) && /^m3\thttp/m.test(output) ? true : undefined,
        );
      });

      step("the playbook's first two plays work as written", async () => {
        await type("./etcdctl set key1 value1", /lab: interpreted as ETCDCTL_API=2/);
        await type("clear");
        await type("./etcdctl get key1", /^value1\s*$/m);
        await type("etcdctl put before kept", /^OK\s*$/m);
        await type("clear");
        await type(
          "ETCDCTL_API=3 etcdctl --endpoints http://127.0.0.1:4001 **snapshot save** snapshotdb --cert-file /xxx --key-file /... --ca-file",
          /Snapshot saved at snapshotdb/,
        );
        await type("clear");
        await type("ls", /snapshot\.db/);
        await type("ETCDCTL_API=3 etcdctl snapshot status snapshot.db", /^[0-9a-f]{1,8}, \d+, \d+, /m);
      });

      step("killing the leader with its button elects another, and later writes appear in the Keys view", async () => {
        const killed = await leader();
        await page.getByTestId(`kill-${killed}`).first().click();
        await sentence(/^2 of 3 members serving\./);
        const next = await eventually("another leader", async () => {
          const name = await leader();
          return name === killed ? undefined : name;
        });
        expect(next).not.toBe(killed);
        await page.getByTestId("view-keys").click();
        await page.getByTestId(`terminal-tab-${next}`).click();
        await page.getByTestId(`terminal-input-${next}`).focus();
        await page.keyboard.type("etcdctl put written/after-the-kill yes\n");
        await page.getByTestId("key-list").getByText("written/").first().waitFor();
        await page.getByTestId("view-cluster").click();
        await page.getByTestId(`start-${killed}`).first().click();
        await sentence(/^3 of 3 members serving\./);
        await page.getByTestId("terminal-tab-m1").click();
        // Animations take half of the page's CPU time, and the remaining tests show no new kind.
        await page.emulateMedia({ reducedMotion: "reduce" });
      });

      step("a snapshot saved in the terminal is valid, and can be compared with the live cluster", async () => {
        await page.getByTestId("view-snapshots").click();
        const file = page.getByTestId("snapshot-list").getByRole("option").filter({ hasText: "/root/snapshotdb" });
        await file.getByText("valid", { exact: true }).waitFor();
        await file.click();
        await page.getByTestId("snapshot-compare").click();
        await page.getByTestId("diff-list").getByRole("option").filter({ hasText: "written/after-the-kill" }).click();
        await page.getByTestId("diff-values").getByText("+yes").waitFor();
        await page.screenshot({ path: join(screens, "lab-snapshots-compared.png") });
      });

      step("a write from the terminal appears in the member's WAL and database", async () => {
        await page.getByTestId("view-members").click();
        await page.getByRole("radio", { name: "Disk" }).click();
        const files = page.getByTestId("disk-files").getByRole("option");
        await files
          .filter({ hasText: /0\.wal/ })
          .first()
          .click();
        await page.getByTestId("wal-rows").getByText("before = 4 bytes").waitFor();
        await files.filter({ hasText: "snap/db" }).first().click();
        await page.getByTestId("bucket-key").click();
        await page
          .getByTestId("pairs")
          .getByText(/^before, version 1, .*= kept$/)
          .waitFor();
        await page.getByRole("radio", { name: "Pages" }).click();
        await page.getByTestId("page-rows").getByRole("option").filter({ hasText: "leaf" }).first().click();
        await page.getByTestId("page-facts").getByText("leaf (0x2)").waitFor();
        await page.screenshot({ path: join(screens, "lab-member-pages.png") });
        await page.getByRole("radio", { name: "Log", exact: true }).click();
        await page.getByTestId("log-filter").fill("ready to serve");
        await page.getByTestId("log-lines").getByText("ready to serve client requests").first().waitFor();
        await page.getByRole("radio", { name: "Configuration" }).click();
        await page.getByTestId("configuration").getByText("initial-cluster-token").first().waitFor();
        await page.getByRole("radio", { name: "Metrics" }).click();
        await page.getByTestId("chart-memory").getByRole("img").waitFor();
      });

      step("shows a watcher and a lease created in the terminal; revoking the lease deletes its keys", async () => {
        await page.getByTestId("view-watchers").click();
        await page.getByTestId("terminal-tab-m2").click();
        await page.getByTestId("terminal-input-m2").focus();
        await page.keyboard.type("etcdctl watch --prefix watched/\n");
        await page.getByTestId("watcher-list").getByText("watched/*").waitFor();
        await page.getByTestId("terminal-tab-m1").click();
        await type("clear");
        await type("etcdctl put --lease=$(etcdctl lease grant 600 | cut -d' ' -f2) watched/leased yes", /^OK\s*$/m);
        const lease = page.getByTestId("lease-list").getByRole("option").filter({ hasText: "watched/leased" });
        await lease.click();
        await page.getByTestId("lease-deletes").getByText("this key is deleted").waitFor();
        await page.screenshot({ path: join(screens, "lab-watchers-lease.png") });
        // the inspector shows the selection in every view
        await page.getByTestId("view-cluster").click();
        await page.getByTestId("lease-deletes").getByText("this key is deleted").waitFor();
        await page.getByTestId("lease-revoke").click();
        await page.getByText("This lease has expired or was revoked").waitFor();
        await page.getByTestId("view-watchers").click();
        await lease.waitFor({ state: "detached" });
        await type("clear");
        await type("etcdctl get watched/leased; echo nothing more", /^nothing more\s*$/m);
        expect(await terminal()).not.toContain("yes");
        await page.getByTestId("terminal-tab-m2").click();
        await page.getByTestId("terminal-input-m2").focus();
        await page.keyboard.press("Control+c");
        await page.getByTestId("terminal-tab-m1").click();
      });

      step("the third play restores the cluster: saved keys are back, later writes are gone", async () => {
        await type("clear");
        await type("service kube-apiserver stop");
        await type(
          [
            "ETCDCTL_API=3 etcdctl snapshot restore snapshot.db \\",
            "  --name m1 \\",
            "  --initial-cluster m1=http://host1:2380,m2=http://host2:2380,m3=http://host3:2380 \\",
            "  --initial-cluster-token etcd-cluster-1 \\",
            "  --initial-advertise-peer-urls http://host1:2380",
          ].join("\n"),
          /ran the same restore on m2 and m3/,
        );
        await type("clear");
        await type("systemctl daemon reload", /interpreted as systemctl daemon-reload/);
        await type("service etcd restart", /the old data is in/);
        await type("service kube-apiser start", /interpreted as service kube-apiserver start/);
        await sentence(/^3 of 3 members serving\./);
        await type("clear");
        await type("etcdctl get before", /^kept\s*$/m);
        await type("clear");
        await type("etcdctl get written/ --prefix; echo end of list", /^end of list\s*$/m);
        expect(await terminal()).not.toContain("after-the-kill");
        await type("clear");
        await type("etcdctl member list", /http:\/\/host1:2380/);
      });

      step("takes a screenshot of every view in both themes", async () => {
        for (const theme of ["light", "dark"] as const) {
          await page.emulateMedia({ colorScheme: theme });
          for (const view of ["cluster", "log", "keys", "timeline", "members", "watchers", "snapshots"] as const) {
            await page.getByTestId(`view-${view}`).click();
            await page.getByTestId(view).waitFor();
            const file = join(screens, `lab-${view}-${theme}.png`);
            await page.screenshot({ path: file });
            expect(readFileSync(file).length).toBeGreaterThan(20_000);
          }
        }
      });

      step("the Keys view asks for credentials once auth is enabled", async () => {
        await page.getByTestId("view-keys").click();
        await page.getByTestId("key-list").getByRole("option").first().waitFor();
        await type("clear");
        await type(
          "etcdctl user add root --new-user-password pw && etcdctl user grant-role root root && etcdctl auth enable",
          /Authentication Enabled/,
        );
        await page.getByTestId("give-user").click();
        await page.getByTestId("user-name").fill("root");
        await page.getByTestId("user-password").fill("pw");
        await page.getByTestId("user-go").click();
        await page.getByTestId("key-list").getByRole("option").first().waitFor();
      });
    });
  },
);
