/** Times a click or a key press, from its event to the end of the frame that paints its result. */
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import type { Figures } from "../figures.ts";

const PATIENCE_MS = 480_000;

/** The tab's storage outlives the reload with which a window switches labs. */
const NOTE_START = `sessionStorage.removeItem("began");
for (const type of ["pointerdown", "keydown", "input", "change"])
  addEventListener(type, (event) => (sessionStorage.began ??= performance.timeOrigin + event.timeStamp), { capture: true, once: true });`;

/** A task that a frame callback queues runs after that frame is painted. */
const untilPainted = (condition: string): string => `new Promise((resolve, reject) => {
  setTimeout(() => reject(new Error("never true: " + ${JSON.stringify(condition)})), ${PATIENCE_MS});
  const check = () => sessionStorage.began && (${condition})
    ? setTimeout(() => resolve(performance.timeOrigin + performance.now() - sessionStorage.began))
    : requestAnimationFrame(check);
  requestAnimationFrame(check);
})`;

export const id = (testid: string): string => `[data-testid="${testid}"]`;

/** A condition for `Stopwatch.time`: an element matches the selector, and contains the text. */
export const shows = (selector: string, text = ""): string =>
  `[...document.querySelectorAll(${JSON.stringify(selector)})].some((one) => one.textContent.includes(${JSON.stringify(text)}))`;

export class Stopwatch {
  /** @param size the second part of each figure's name */
  constructor(
    private readonly figures: Figures,
    private readonly page: Page,
    private readonly size: string,
  ) {}

  /** @param condition an expression that is true in the page once it has the result */
  async time(feature: string, act: () => Promise<unknown>, condition: string): Promise<void> {
    await this.page.evaluate(NOTE_START);
    const [ms] = await Promise.all([this.painted(condition), act()]);
    this.figures.note(false, `${feature}, ${this.size}`, "ms", "lower", ms);
  }

  click(feature: string, selector: string, condition: string): Promise<void> {
    return this.time(feature, () => this.page.locator(selector).first().click(), condition);
  }

  /** Gives files to the dialog that `open` opens. */
  async choose(feature: string, open: () => Promise<unknown>, files: string[], condition: string): Promise<void> {
    const [chooser] = await Promise.all([this.page.waitForEvent("filechooser"), open()]);
    const act = async (): Promise<void> => {
      await this.page.evaluate("sessionStorage.began = Date.now()");
      await chooser.setFiles(files);
    };
    await this.time(feature, act, condition);
  }

  /** Times the loading of a page. */
  async load(feature: string, url: string, condition: string): Promise<void> {
    await this.page.goto(url, { waitUntil: "commit" });
    await this.page.evaluate("sessionStorage.began = performance.timeOrigin");
    this.figures.note(false, `${feature}, ${this.size}`, "ms", "lower", await this.painted(condition));
  }

  notePeakMemory(pid: number): void {
    const kilobytes = Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))![1]);
    this.figures.note(false, `peak memory of the lab process, ${this.size}`, "MB", "lower", kilobytes / 1000);
  }

  private painted(condition: string): Promise<number> {
    return this.page.evaluate<number>(untilPainted(condition)).catch((error: unknown) => {
      if (!/context was destroyed/.test(String(error))) throw error;
      return this.painted(condition);
    });
  }
}

export async function palette(page: Page, words: string): Promise<void> {
  await page.keyboard.press("F1");
  await page.keyboard.type(words);
  await page.keyboard.press("Enter");
}
