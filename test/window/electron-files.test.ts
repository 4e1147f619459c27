/** The desktop app as a returning user meets it: files that are opened and saved, and a window that is closed early. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ElectronApplication, Page } from "playwright-core";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { examCode } from "../../core/contract/drills/exam-code.ts";
import { openRecording } from "../../core/contract/recording/file.ts";
import { quorumLabOrThrow } from "../shell/quorum-lab.ts";
import { ELECTRON_REQUIREMENTS, electronPath, openDesktopApp, serving, userEnvironment } from "./desktop-app.ts";
import { recordedText } from "./saved-replay.ts";

const PATIENCE_MS = 120_000;

describe.skipIf(electronPath === undefined)(
  `files and exams in Electron (${ELECTRON_REQUIREMENTS})`,
  { timeout: 600_000 },
  () => {
    let home: string;
    beforeEach(() => {
      const made = (home = mkdtempSync(join(tmpdir(), "quorum-electron-files-")));
      onTestFinished(() => rmSync(made, { recursive: true, force: true, maxRetries: 10 }));
    });

    async function launch(...args: string[]): Promise<{ app: ElectronApplication; page: Page }> {
      const app = await openDesktopApp(electronPath!, ["--members=1", ...args], home);
      onTestFinished(() => app.close());
      const page = await app.firstWindow();
      page.setDefaultTimeout(PATIENCE_MS);
      await page.emulateMedia({ reducedMotion: "reduce" });
      return { app, page };
    }

    /** Chooses File > Open and this file, and answers a question with that button. @returns the question, if there is one */
    const openFile = (app: ElectronApplication, path: string, button = 0): Promise<string> =>
      app.evaluate(
        ({ app, dialog, Menu }, [path, response]) =>
          new Promise<string>((resolve) => {
            Object.assign(dialog, {
              showOpenDialog: async () => ({ filePaths: [path] }),
              showMessageBox: async ({ message }: { message: string }) => (resolve(message), { response }),
            });
            app.once("browser-window-created", () => resolve(""));
            Menu.getApplicationMenu()!.getMenuItemById("openFile")!.click();
          }),
        [path, button] as const,
      );

    async function inNewWindow(app: ElectronApplication, action: () => Promise<unknown>): Promise<Page> {
      const [page] = await Promise.all([app.waitForEvent("window", { timeout: PATIENCE_MS }), action()]);
      page.setDefaultTimeout(PATIENCE_MS);
      return page;
    }

    async function type(page: Page, line: string): Promise<void> {
      await page.getByTestId("terminal").getByText("root@m1").first().waitFor();
      await page.getByTestId("terminal-input-m1").focus();
      await page.keyboard.type(`clear; ${line}; echo exit-$?\n`);
      await page
        .getByTestId("terminal")
        .getByText(/exit-\d/)
        .first()
        .waitFor();
    }

    /** Answers the save dialog of a download, which Playwright cannot reach. @returns what the dialog would have shown */
    async function throughSaveDialog(app: ElectronApplication, path: string, action: () => Promise<void>) {
      const shown = app.evaluate(
        ({ session }, path) =>
          new Promise((resolve) =>
            session.defaultSession.once("will-download", (_event, item) => {
              const name = item.getFilename();
              item.setSavePath(path);
              item.once("done", (_done, state) => resolve({ name, state }));
            }),
          ),
        path,
      );
      await action();
      return shown;
    }

    test("a saved lab opens as a file with its faults, and its history can be saved through the dialog", async () => {
      const { app, page } = await launch();
      await serving(page, 1);
      await page.getByTestId("welcome-close").click();
      await type(page, "etcdctl put before-saving 1; fault pause m1");
      await page.getByTestId("lab-menu").click();
      await page.getByRole("menuitem", { name: "All labs..." }).click();
      await page.getByTestId("labs-save").click();
      await page.getByTestId("lab-go").dblclick();
      await page.getByTestId("labs").waitFor();
      const directory = join(home, "data/quorum-lab/saved-labs");
      expect(readdirSync(directory)).toHaveLength(1);
      const saved = join(directory, readdirSync(directory)[0]!);

      expect(await openFile(app, saved, 1)).toMatch(/^Add .*\.qlab to your labs and start it\?$/);
      const copy = await inNewWindow(app, () => openFile(app, saved));
      await copy
        .getByTestId("faults")
        .getByText(/m1 is paused/)
        .waitFor();
      expect(readdirSync(join(home, "data/quorum-lab/labs")).filter((name) => !name.startsWith("."))).toHaveLength(1);

      const save = async (format: string): Promise<void> => {
        await copy.getByRole("button", { name: "Save", exact: true }).click();
        await copy.getByRole("menuitem", { name: "Save a replay" }).click();
        await copy.getByRole("radio", { name: format }).click();
        await copy.getByTestId("recording-go").dblclick();
      };
      mkdirSync(join(home, "out"));
      const [replay, recording] = [join(home, "out/incident.html"), join(home, "out/incident.qrec")];
      expect(await throughSaveDialog(app, replay, () => save("Replay"))).toEqual({
        name: expect.stringMatching(/\.html$/),
        state: "completed",
      });
      await copy.getByText(/^Choose where to save .*\.html/).waitFor();
      expect(recordedText(replay)).toContain("before-saving");
      await throughSaveDialog(app, recording, () => save("Recording"));
      const { commands } = await openRecording(new Uint8Array(readFileSync(recording)), recording);
      expect(commands.map(({ text }) => text).join()).toContain("before-saving");
      await copy.getByTestId("heal").click();
      await serving(copy, 1);
    });

    test("a saved lab opens from the chooser, in place", async () => {
      const options = { cwd: home, env: userEnvironment(home) };
      await quorumLabOrThrow(["lab", "create", "prepared", "--members", "1"], options);
      await quorumLabOrThrow(["lab", "save", "prepared", "my prepared.qlab"], options);
      const { page } = await launch();
      await page.getByTestId("lab-menu").click();
      await page.getByRole("menuitem", { name: /Open a saved lab/ }).click();
      const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByTestId("lab-choose").click()]);
      await chooser.setFiles(join(home, "my prepared.qlab"));
      await page.getByTestId("lab-name").fill("Chosen");
      await page.getByTestId("lab-go").click();
      await page.getByText("This lab will start, and this window will switch to it.").waitFor();
      await page.getByTestId("lab-go").click();
      await page.getByTestId("lab-menu").filter({ hasText: "Chosen" }).waitFor();
    });

    test("a class opens from the command line, and is still there after a restart", async () => {
      const options = { cwd: home, env: userEnvironment(home) };
      await quorumLabOrThrow(["class", "new", "intro"], options);
      await quorumLabOrThrow(["class", "pack", "intro"], options);
      const first = await launch(join(home, "intro.qclass"));
      await first.page.getByRole("button", { name: "Open Correct a setting" }).waitFor();
      await first.app.close();
      const { page } = await launch();
      await page.getByTestId("view-learn").click();
      await page.getByRole("radio", { name: "Class" }).click();
      await page.getByRole("button", { name: "Open Correct a setting" }).waitFor();
    });

    test("closing the window during an exam keeps the submitted task", async () => {
      const { app, page } = await launch();
      await page.getByTestId("view-drills").click();
      await page.getByTestId("exam-wish").click();
      await page.getByLabel("Code or seed").fill(examCode({ tasks: 2, level: 1, topic: "", seed: 9 }));
      await page.getByTestId("exam-draw").click();
      await page.getByTestId("exam-begin-first-key").click();
      await page.getByTestId("drill-pane").waitFor();
      await type(page, "etcdctl put mine 1");
      await page.keyboard.type("drill finish\n");
      await page.getByTestId("exam").getByText("submitted", { exact: true }).waitFor();
      await page.getByTestId("exam-begin-back-up-by-hand").click();
      await page.getByTestId("drill-pane").waitFor();
      await Promise.all([
        app.waitForEvent("close", { timeout: PATIENCE_MS }),
        app.evaluate(({ BrowserWindow }) => void setImmediate(() => BrowserWindow.getAllWindows()[0]!.close())),
      ]);

      const { page: again } = await launch();
      await again.getByTestId("view-drills").click();
      await again.getByTestId("results-show").click();
      await again.getByRole("button", { name: /Exam .*interrupted/ }).click();
      await again.getByTestId("exam-interrupted").waitFor();
      await again.getByTestId("exam-debrief-first-key").click();
      await again.getByTestId("debrief-typed").getByText("etcdctl put mine 1").waitFor();
    });
  },
);
