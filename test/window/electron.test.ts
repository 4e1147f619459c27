/** The desktop app: as `npm start` opens it, and packed as people install it. With WINDOW_IN=electron other tests of the window run in it too. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { ElectronApplication, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { electronPath, openDesktopApp, packed, WHAT_ELECTRON_NEEDS } from "./desktop-app.ts";

const PATIENCE_MS = 60_000;

describe.skipIf(electronPath === undefined)(`the app in Electron (${WHAT_ELECTRON_NEEDS})`, { timeout: 180_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-lab-electron-"));
  let installed: string;
  beforeAll(() => {
    installed = packed(join(folder, "out"));
  }, 300_000);
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  async function opened(program: string, home: string, members: number): Promise<{ app: ElectronApplication; page: Page }> {
    mkdirSync(join(folder, home), { recursive: true });
    const app = await openDesktopApp(program, [`--members=${members}`], join(folder, home));
    const page = await app.firstWindow();
    page.setDefaultTimeout(PATIENCE_MS);
    await page
      .getByTestId("sentence")
      .getByText(`${members} of ${members} ${members === 1 ? "member serves" : "members serve"}.`)
      .waitFor();
    return { app, page };
  }
  /** Types into the terminal of m1 and waits for what it answers. */
  async function typed(page: Page, line: string, answer: string | RegExp): Promise<void> {
    await page.getByTestId("terminal-input-m1").focus();
    await page.keyboard.type(`clear; ${line}\n`);
    await page.getByTestId("terminal").getByText(answer).first().waitFor();
  }
  const pidOfEtcd = async (page: Page): Promise<number> => {
    await typed(page, 'echo "etcd is $(pidof etcd)."', /^etcd is \d+\.$/);
    return Number(
      /^etcd is (\d+)\.$/.exec(
        await page
          .getByTestId("terminal")
          .getByText(/^etcd is \d+\.$/)
          .first()
          .innerText(),
      )![1],
    );
  };

  test("opens isolated and shows a led cluster, with the settings that a browser has stored, and stores its own there", async () => {
    const settings = join(folder, "copy/data/quorum-lab/window.json");
    mkdirSync(dirname(settings), { recursive: true });
    writeFileSync(settings, JSON.stringify({ version: 1, theme: "dark", view: "log" }));
    const { app, page } = await opened(electronPath!, "copy", 3);
    try {
      expect(await page.evaluate("[typeof require, typeof process, typeof window.quorumLab].join()")).toBe("undefined,undefined,object");
      expect(await page.evaluate("window.open('https://example.org') === null")).toBe(true);
      const preferences = await app.evaluate(({ BrowserWindow }) => {
        const contents = BrowserWindow.getAllWindows()[0]?.webContents as unknown as { getLastWebPreferences(): Record<string, unknown> };
        const { contextIsolation, sandbox, nodeIntegration } = contents.getLastWebPreferences();
        return { contextIsolation, sandbox, nodeIntegration };
      });
      expect(preferences).toEqual({ contextIsolation: true, sandbox: true, nodeIntegration: false });

      await page.getByTestId("log").waitFor();
      await expect.poll(() => page.locator("html").getAttribute("data-theme")).toBe("dark");
      await page.getByTestId("view-keys").click();
      await expect.poll((): unknown => JSON.parse(readFileSync(settings, "utf8"))).toMatchObject({ version: 1, theme: "dark", view: "keys" });
    } finally {
      await app.close();
    }
  });

  test("is packed in an archive, with all that its processes run beside it", () => {
    const resources = join(dirname(installed), "resources");
    expect(readdirSync(resources)).toEqual(expect.arrayContaining(["app.asar", "drills", "licences", "window"]));
    for (const part of ["bin", "lib"])
      expect(readdirSync(join(resources, part))).toEqual(readdirSync(join("dist", part)).filter((name) => !/^api\.|\.(cache|map)/.test(name)));
  });

  test("installed, it runs members, an API server and a second lab; its members end with it, also when it is killed, and their data stay", async () => {
    const first = await opened(installed, "installed", 1);
    let { app } = first;
    try {
      await typed(first.page, "etcdctl put kept here", "OK");
      await typed(first.page, "systemctl start kube-apiserver; until kubectl get namespace kube-system -o name; do sleep 0.3; done", "namespace/kube-system");
      await first.page.getByTestId("lab-menu").click();
      await first.page.getByRole("menuitem", { name: "New lab..." }).click();
      await first.page.getByTestId("lab-name").fill("Second");
      await first.page.getByTestId("lab-members").fill("1");
      await first.page.getByTestId("lab-create").click();
      await first.page.getByTestId("lab-go").click();
      await first.page.getByTestId("lab-menu").filter({ hasText: "Second" }).waitFor();
      const member = await pidOfEtcd(first.page);
      expect(process.kill(member, 0)).toBe(true);
      const main = await app.evaluate(() => process.pid);
      process.kill(main, "SIGKILL");
      await expect.poll(() => runs(member), { timeout: PATIENCE_MS }).toBe(false);

      const again = await opened(installed, "installed", 1);
      ({ app } = again);
      await typed(again.page, "etcdctl get kept", "here");
      const survivor = await pidOfEtcd(again.page);
      await app.close();
      expect(runs(survivor)).toBe(false);
    } finally {
      await app.close().catch(() => undefined);
    }
  });
});

function runs(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
