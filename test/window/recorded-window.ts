/** Opens the built UI on a recorded lab in Chromium and collects page errors. The tests of a file share one browser. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Browser, BrowserContext, BrowserContextOptions, Page } from "playwright-core";
import { expect } from "vitest";
import { serveUi } from "../../core/lab/ui-server/serve-ui.ts";
import type { UiServer } from "../../core/lab/ui-server/serve-ui.ts";
import { violations } from "./axe.ts";
import { REDUCED_MOTION, launchChromium } from "./browser.ts";
import { RecordedLab, type RecordedLabOptions } from "../../renderer/testing/recorded-lab.ts";

const directory = resolve(process.env["WINDOW_FOLDER"] ?? "dist/window");

/** Drawing ten frames a second without a GPU would keep half a core busy. */
const STEPS_PER_FRAME = 5;

export class RecordedWindow {
  served!: UiServer;
  /** page and console errors, including any Content Security Policy violations */
  readonly errors: string[] = [];

  private constructor(
    readonly lab: RecordedLab,
    readonly context: BrowserContext,
    readonly page: Page,
  ) {}

  /** @param before runs before the page is loaded */
  static async open(
    browser: Browser,
    options: RecordedLabOptions = {},
    context: BrowserContextOptions = {},
    before?: (page: Page) => Promise<void>,
  ): Promise<RecordedWindow> {
    const lab = new RecordedLab({ stepsPerFrame: STEPS_PER_FRAME, ...options });
    const served = await serveUi({ host: lab, directory, port: 0 });
    const made = await browser.newContext({ ...REDUCED_MOTION, ...context });
    const page = await made.newPage();
    const opened = new RecordedWindow(lab, made, page);
    opened.served = served;
    page.setDefaultTimeout(60_000);
    opened.watch(page);
    await before?.(page);
    await page.goto(served.url);
    await page.getByTestId("live").or(page.getByTestId("sentence")).first().waitFor();
    if (options.bare !== true)
      await page.getByTestId("sentence").getByText("serving.").or(page.getByText("No members yet.")).first().waitFor();
    return opened;
  }

  watch(page: Page): void {
    page.on("pageerror", (error) => this.errors.push(error.message));
    page.on("console", (message) => {
      if (message.type() === "error" && !/WebSocket/.test(message.text())) this.errors.push(message.text());
    });
  }

  /** Restarts the UI server at the same address. */
  async serveAgain(): Promise<void> {
    this.served = await serveUi({ host: this.lab, directory, port: this.served.port, token: this.served.token });
  }

  async palette(words: string): Promise<void> {
    await this.page.keyboard.press("F1");
    await this.page.keyboard.type(words);
    await this.page.keyboard.press("Enter");
  }

  /** @param rules the rules to run; all if empty */
  violations(...rules: string[]): Promise<string[]> {
    return violations(this.page, { rules });
  }

  async close(): Promise<void> {
    await this.context.close();
    this.lab.stop();
    await this.served.close();
    expect(this.errors).toEqual([]);
  }
}

/** Launches the browser for a test file, and builds the UI first if it is missing. */
export async function browserForWindow(): Promise<Browser> {
  if (!existsSync(`${directory}/index.html`)) {
    const { build } = await import("vite");
    await build({ configFile: resolve("renderer/vite.config.ts"), logLevel: "error" });
  }
  return launchChromium();
}
