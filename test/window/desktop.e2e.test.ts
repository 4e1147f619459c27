/** The desktop app, as `npm start` opens it. electron.test.ts has its other cases, and the packaged app. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { ELECTRON_REQUIREMENTS, electronPath, openDesktopApp, PATIENCE_MS, serving } from "./desktop-app.ts";

describe.skipIf(electronPath === undefined)(`the app in Electron (${ELECTRON_REQUIREMENTS})`, () => {
  test("opens with context isolation, shows a cluster, shares the browser's settings, and has a Help menu", async () => {
    const home = mkdtempSync(join(tmpdir(), "quorum-lab-electron-"));
    onTestFinished(() => rmSync(home, { recursive: true, force: true }));
    const settings = join(home, "data/quorum-lab/window.json");
    mkdirSync(dirname(settings), { recursive: true });
    writeFileSync(settings, JSON.stringify({ version: 1, theme: "dark", view: "log" }));
    const app = await openDesktopApp(electronPath!, ["--members=3"], home);
    try {
      const page = await serving(await app.firstWindow(), 3);
      expect(await page.evaluate("[typeof require, typeof process, typeof window.quorumLab].join()")).toBe(
        "undefined,undefined,object",
      );
      expect(await page.evaluate("window.open('https://example.org') === null")).toBe(true);
      const preferences = await app.evaluate(({ BrowserWindow }) => {
        const contents = BrowserWindow.getAllWindows()[0]?.webContents as unknown as {
          getLastWebPreferences(): Record<string, unknown>;
        };
        const { contextIsolation, sandbox, nodeIntegration } = contents.getLastWebPreferences();
        return { contextIsolation, sandbox, nodeIntegration };
      });
      expect(preferences).toEqual({ contextIsolation: true, sandbox: true, nodeIntegration: false });

      await page.getByTestId("log").waitFor();
      await expect.poll(() => page.locator("html").getAttribute("data-theme")).toBe("dark");
      await page.getByTestId("view-keys").click();
      await expect
        .poll((): unknown => JSON.parse(readFileSync(settings, "utf8")))
        .toMatchObject({ version: 1, theme: "dark", view: "keys" });

      const caches = join(await app.evaluate(({ app }) => app.getPath("userData")), "Program Cache");
      await expect
        .poll(() => readdirSync(caches), { timeout: PATIENCE_MS })
        .toContainEqual(expect.stringMatching(/^etcd-\w+\.cache$/));

      const choose = (id: string): Promise<unknown> =>
        app.evaluate<unknown, string>(
          ({ Menu }, item) => Menu.getApplicationMenu()?.getMenuItemById(item)?.click(),
          id,
        );
      await choose("glossary");
      await page.getByTestId("glossary-quorum").waitFor();
      await choose("shortcuts");
      await page.getByRole("dialog").locator("kbd").first().waitFor();
      expect(await page.getByRole("dialog").count()).toBe(1);
    } finally {
      await app.close();
    }
  });
});
