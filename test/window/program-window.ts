/**
 * Runs quorum-lab with real members and opens its UI, in Chromium or, with WINDOW_IN=electron, as the desktop app.
 * Collects page errors, and removes the temporary directory on close.
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Page } from "playwright-core";
import { expect, onTestFailed, type TestContext } from "vitest";
import { QUORUM_LAB, start } from "../shell/quorum-lab.ts";
import { REDUCED_MOTION, launchChromium } from "./browser.ts";
import { electronPath, openDesktopApp, ELECTRON_REQUIREMENTS } from "./desktop-app.ts";
import { addressOf } from "./program-address.ts";

const screens = resolve("test/screens");
export const programIsBuilt = existsSync(QUORUM_LAB);
export const isInElectron = process.env["WINDOW_IN"] === "electron";

interface Shown {
  readonly page: Page;
  /** @returns the path of the file that `ask` saves */
  saved(ask: () => Promise<void>): Promise<string>;
  /** stops the program and closes its window */
  close(): Promise<void>;
}

/** @param watch called with the page before it loads */
async function inChromium(args: readonly string[], base: string, watch: (page: Page) => void): Promise<Shown> {
  // drill results are stored in the application directory
  const env = { ...process.env, XDG_DATA_HOME: join(base, "data"), HOME: base };
  const lab = start(["--no-open", ...args], { env });
  lab.child.stderr.pipe(process.stderr);
  const url = addressOf(lab.child);
  const browser = await launchChromium();
  // A test's proxy has a self-signed certificate.
  const ignoreHTTPSErrors = args.includes("--origin");
  const page = await browser.newPage({ ...REDUCED_MOTION, permissions: ["clipboard-write"], ignoreHTTPSErrors });
  watch(page);
  await page.goto(await url);
  return {
    page,
    async saved(ask) {
      const [download] = await Promise.all([page.waitForEvent("download"), ask()]);
      return download.path();
    },
    async close() {
      await browser.close();
      await lab.stop("SIGINT");
    },
  };
}

async function inElectron(args: readonly string[], base: string, watch: (page: Page) => void): Promise<Shown> {
  if (electronPath === undefined) throw new Error(`the app in Electron ${ELECTRON_REQUIREMENTS}`);
  const app = await openDesktopApp(electronPath, args, base);
  const page = await app.firstWindow();
  watch(page);
  return {
    page,
    async saved(ask) {
      const path = join(mkdtempSync(join(base, "saved-")), "file");
      // replaces the save dialogs of a download and of the app itself
      const done = app.evaluate(
        ({ dialog, session }, filePath) =>
          new Promise<string>((resolve) => {
            dialog.showSaveDialog = async () => (resolve("copying"), { canceled: false, filePath });
            session.defaultSession.removeAllListeners("will-download").once("will-download", (_event, item) => {
              item.setSavePath(filePath);
              item.once("done", (_done, state) => resolve(state));
            });
          }),
        path,
      );
      await ask();
      if ((await done) === "copying") await page.getByText("Saved.", { exact: true }).waitFor();
      else expect(await done).toBe("completed");
      return path;
    },
    close: () => app.close(),
  };
}

export class ProgramWindow {
  readonly page: Page;

  private constructor(
    readonly base: string,
    private readonly shown: Shown,
    private readonly errors: readonly string[],
  ) {
    this.page = shown.page;
  }

  /** Opens a lab with one member. @param prepare creates files in the base directory and returns extra arguments */
  static async open(
    timeoutMs: number,
    prepare: (base: string) => readonly string[] = () => [],
  ): Promise<ProgramWindow> {
    const base = mkdtempSync(join(tmpdir(), "quorum-program-window-"));
    const args = ["--members", "1", "--lab", join(base, "first"), "--labs", join(base, "labs"), ...prepare(base)];
    const errors: string[] = [];
    const watch = (page: Page): void => {
      page.setDefaultTimeout(timeoutMs);
      page.on("pageerror", (error) => errors.push(error.message));
      page.on("console", (message) => {
        // a reload closes the WebSocket
        if (message.type() === "error" && !/WebSocket/.test(message.text())) errors.push(message.text());
      });
    };
    const shown = await (isInElectron ? inElectron : inChromium)(args, base, watch);
    return new ProgramWindow(base, shown, errors);
  }

  /** @returns the text of the download that `ask` triggers */
  async saved(ask: () => Promise<void>): Promise<string> {
    return readFileSync(await this.savedFile(ask), "utf8");
  }

  /** @returns the path of the file that `ask` saves */
  savedFile(ask: () => Promise<void>): Promise<string> {
    return this.shown.saved(ask);
  }

  /** For an action that leaves a lab. The old page shows the result first, but loses whatever is done on it. */
  async reloading(action: () => Promise<void>): Promise<void> {
    await Promise.all([this.page.waitForEvent("load"), action()]);
  }

  /** Drops files or directories onto the middle of the window, as a file manager does. */
  async drop(...files: string[]): Promise<void> {
    const devtools = await this.page.context().newCDPSession(this.page);
    const data = { items: [], files, dragOperationsMask: 1 };
    for (const type of ["dragEnter", "dragOver", "drop"] as const)
      await devtools.send("Input.dispatchDragEvent", { type, x: 600, y: 400, data });
    await devtools.detach();
  }

  /** Call before a test to take a screenshot if it fails. */
  pictureOnFailure(context: TestContext): void {
    onTestFailed(() => this.picture(context));
  }

  /** Closes a window that served one test, after a screenshot if the test failed. */
  async closeAfter(context: TestContext): Promise<void> {
    try {
      if (context.task.result?.state === "fail") await this.picture(context);
    } finally {
      await this.close();
    }
  }

  private async picture({ task }: TestContext): Promise<void> {
    mkdirSync(screens, { recursive: true });
    await this.page.screenshot({ path: join(screens, `failed-${task.name.slice(0, 30).replace(/\W+/g, "-")}.png`) });
  }

  async close(): Promise<void> {
    await this.shown.close();
    rmSync(this.base, { recursive: true, force: true });
    expect(this.errors).toEqual([]);
  }
}
