/**
 * UI benchmarks in headless Chromium: time to the first paint of a cluster with a leader, event-to-paint latency, and
 * the cost of rendering and telemetry.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { chromium, type Page } from "playwright-core";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { chromiumPath } from "../window/browser.ts";
import { VALUE } from "./calls.ts";
import { type Figures, median } from "./figures.ts";
import { family, residentMegabytes } from "./process-figures.ts";
import { telemetryCost } from "./telemetry-cost.ts";
import {
  agesOfEntries,
  frameTimes,
  compressedUiSize,
  rendererLoad,
  percentile,
  SteadyPuts,
} from "./window-measures.ts";

const project = fileURLToPath(new URL("../../", import.meta.url));
export const hasChromium = chromiumPath !== undefined;

/** Sequential puts on an otherwise idle cluster. */
const QUIET_PUTS = 20;
/** The load under which the UI is measured, in puts per second. */
const PUTS = 1000;
const MEASURED_MS = 8000;
const IDLE_MS = 5000;
/** Time in ms to wait after opening a view, before the UI counts as idle. */
const OPENED_MS = 4000;

async function underLoad(figures: Figures, page: Page, endpoint: string): Promise<void> {
  await page.getByTestId("view-cluster").click();
  await new Promise((resolve) => setTimeout(resolve, OPENED_MS));
  figures.note(
    false,
    "renderer CPU, idle",
    "% of a core",
    "lower",
    await rendererLoad(page, () => new Promise((resolve) => setTimeout(resolve, IDLE_MS))),
  );
  const puts = new SteadyPuts(endpoint, PUTS);
  let frames: readonly number[] = [];
  figures.note(
    false,
    "renderer CPU, cluster view under load",
    "% of a core",
    "lower",
    await rendererLoad(page, async () => (frames = await frameTimes(page, MEASURED_MS))),
  );
  figures.note(false, "frame time, cluster view under load, p95", "ms", "lower", percentile(frames, 0.95));
  await page.getByTestId("view-log").click();
  let ages: readonly number[] = [];
  figures.note(
    false,
    "renderer CPU, log view under load",
    "% of a core",
    "lower",
    await rendererLoad(page, async () => (ages = await agesOfEntries(page, MEASURED_MS))),
  );
  figures.note(false, "event-to-paint latency under load (from Raft log append)", "ms", "lower", median(ages));
  figures.note(false, "event-to-paint latency under load, p95", "ms", "lower", percentile(ages, 0.95));
  figures.note(false, "puts per second during UI load", "/s", "higher", puts.stop());
}

/**
 * Records inside the page when it has painted a cluster with a leader: a wait from outside polls only every half
 * second.
 */
const NOTE_LED = `new MutationObserver((_, observer) => {
  if (!/is leader in term/.test(document.body?.textContent ?? "")) return;
  observer.disconnect();
  requestAnimationFrame(() => setTimeout(() => (window.ledAt = Date.now())));
}).observe(document, { subtree: true, childList: true, characterData: true });`;

export async function windowFigures(figures: Figures): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-bench-"));
  const browser = await chromium.launch({
    executablePath: chromiumPath!,
    args: [
      "--headless",
      "--no-sandbox",
      "--disable-gpu",
      "--disable-background-networking",
      "--disable-component-update",
      "--no-first-run",
    ],
  });
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.addInitScript(NOTE_LED);
  const started = Date.now();
  const lab = spawn("npm", ["start", "--silent", "--", "--browser", "--no-open", "--lab", join(directory, "lab")], {
    cwd: project,
    stdio: ["ignore", "pipe", "inherit"],
    detached: true,
    env: { ...process.env, XDG_DATA_HOME: join(directory, "data") },
  });
  try {
    let output = "";
    lab.stdout.on("data", (chunk: Buffer) => (output += chunk.toString()));
    while (!/Quorum Lab: \S+/.test(output)) await new Promise((resolve) => setTimeout(resolve, 5));
    const url = /Quorum Lab: (\S+)/.exec(output)![1]!;
    await page.goto(url);
    await page
      .getByText(/is leader in term/)
      .first()
      .waitFor({ timeout: 30_000 });
    const painted = (await page.evaluate<number>("window.ledAt")) - started;
    while (!/^m3\t/m.test(output)) await new Promise((resolve) => setTimeout(resolve, 20));
    const endpoint = /^m1\t(\S+)$/m.exec(output)![1]!;
    await page.getByTestId("view-log").click();
    const client = new Client(connect(endpoint));
    const quiet = agesOfEntries(page, QUIET_PUTS * 100 + 500);
    for (let round = 1; round <= QUIET_PUTS; round++) {
      await client.put({ key: Buffer.from(`pixel-${round}`), value: VALUE }, { timeoutMs: 30_000 });
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    client.channel.close();
    const ages = await quiet;
    const memory = family(lab.pid!).reduce((sum, pid) => sum + residentMegabytes(pid), 0);
    figures.note(false, "npm start to first paint of a cluster with a leader", "ms", "lower", painted);
    figures.note(false, "event-to-paint latency (from Raft log append)", "ms", "lower", median(ages));
    figures.note(false, "resident memory of the whole lab", "MB", "lower", memory);
    figures.note(false, "UI bundle size, compressed", "kB", "lower", compressedUiSize(join(project, "dist/window")));
    await underLoad(figures, page, endpoint);
    await page.goto("about:blank");
    const members = family(lab.pid!).filter((pid) =>
      /\0[^\0]*\/bin\/etcd\0/.test(readFileSync(`/proc/${pid}/cmdline`, "utf8")),
    );
    await telemetryCost(figures, url, endpoint, members);
  } finally {
    const ended = once(lab, "exit");
    process.kill(-lab.pid!, "SIGINT");
    await ended;
    await browser.close();
    rmSync(directory, { recursive: true, force: true });
  }
}
