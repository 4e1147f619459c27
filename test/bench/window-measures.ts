/** Measurements of an open UI under cluster load: event-to-paint latency, frame times and renderer CPU. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import type { Page } from "playwright-core";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { keyOf, VALUE } from "./calls.ts";

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export function percentile(values: readonly number[], part: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))] ?? Number.NaN;
}

/** Writes at a constant rate, regardless of response times, until it is stopped. */
export class SteadyPuts {
  private readonly client: Client;
  private readonly timer: NodeJS.Timeout;
  private readonly begun = performance.now();
  private sent = 0;
  private waiting = 0;
  private answered = 0;

  constructor(endpoint: string, perSecond: number) {
    this.client = new Client(connect(endpoint));
    this.timer = setInterval(() => {
      const due = ((performance.now() - this.begun) / 1000) * perSecond;
      // do not overload a cluster that falls behind: the reported rate shows it
      for (; this.sent < due && this.waiting < perSecond; this.sent++) void this.put(this.sent);
      if (this.sent < due) this.sent = Math.floor(due);
    }, 5);
  }

  /** Returns the achieved puts per second. */
  stop(): number {
    clearInterval(this.timer);
    const perSecond = (this.answered * 1000) / (performance.now() - this.begun);
    this.client.channel.close();
    return perSecond;
  }

  private async put(number: number): Promise<void> {
    this.waiting++;
    try {
      await this.client.put({ key: keyOf(number), value: VALUE });
      this.answered++;
    } catch {
      // in flight at the stop, or rejected during an election: the reported rate shows it
    }
    this.waiting--;
  }
}

/**
 * The age in ms of entries when they appear in the log view: from the time at which the member appended them to its
 * Raft log to the end of the frame that painted them. A message that is posted during a frame is delivered after the
 * frame is painted.
 */
export async function agesOfEntries(page: Page, ms: number): Promise<readonly number[]> {
  await page.getByTestId("entry-list").waitFor();
  await page.evaluate(`(() => {
    window.ages = [];
    let last = 0;
    const after = new MessageChannel();
    after.port1.onmessage = () => {
      const now = Date.now();
      const midnight = new Date().setHours(0, 0, 0, 0);
      let newest = last;
      for (const row of document.querySelectorAll('[data-testid="entry-list"] [role="option"]')) {
        const index = Number(row.querySelector(".index").textContent.replaceAll(",", ""));
        const time = /^(\\d+):(\\d+):([\\d.]+)$/.exec(row.querySelector(".when").textContent);
        if (index <= last || time === null) continue;
        if (last > 0) window.ages.push(now - midnight - (time[1] * 3600 + time[2] * 60 + Number(time[3])) * 1000);
        newest = Math.max(newest, index);
      }
      last = newest;
    };
    window.watcher = new MutationObserver(() => after.port2.postMessage(0));
    window.watcher.observe(document.querySelector('[data-testid="entry-list"]'), { subtree: true, childList: true, characterData: true });
  })()`);
  await pause(ms);
  return page.evaluate<number[]>("(window.watcher.disconnect(), window.ages)");
}

/** Times between frames, ms. */
export async function frameTimes(page: Page, ms: number): Promise<readonly number[]> {
  await page.evaluate(
    "window.frames_ = []; (function tick(now) { window.frames_.push(now); window.ticking = requestAnimationFrame(tick); })(performance.now())",
  );
  await pause(ms);
  const at = await page.evaluate<number[]>("(cancelAnimationFrame(window.ticking), window.frames_)");
  return at.slice(2).map((one, place) => one - at[place + 1]!);
}

/** CPU use of the renderer process during `run`, in percent of one core. */
export async function rendererLoad(page: Page, run: () => Promise<unknown>): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable");
  const used = async (): Promise<number> =>
    (await session.send("Performance.getMetrics")).metrics.find(({ name }) => name === "ProcessTime")?.value ??
    Number.NaN;
  const [before, begun] = [await used(), performance.now()];
  await run();
  const load = (((await used()) - before) * 100_000) / (performance.now() - begun);
  await session.detach();
  return load;
}

/** The compressed size of the built UI, in kB. */
export function compressedUiSize(directory: string): number {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  return files.reduce((sum, one) => sum + gzipSync(readFileSync(join(one.parentPath, one.name))).length, 0) / 1000;
}
