/** Launches the system's Chromium with Playwright, for UI tests and screenshots. */
import { existsSync } from "node:fs";
import { chromium } from "playwright-core";
import type { Browser, BrowserContextOptions } from "playwright-core";

/** The headless shell comes first: it is the same browser, and opens pages faster. */
const candidates = [
  process.env["CHROMIUM"],
  "/usr/bin/chromium-headless-shell",
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
];

/**
 * Disables idle prefetching, for tests that stop the backend. Otherwise a chunk could be loading at that moment, and
 * the browser would log an error.
 */
export const DISABLE_IDLE_CALLBACKS = "window.requestIdleCallback = () => 0";

/** Animations take half of a page's CPU time. Tests that need them set `reducedMotion: "no-preference"`. */
export const REDUCED_MOTION: BrowserContextOptions = {
  viewport: { width: 1280, height: 800 },
  reducedMotion: "reduce",
};

/** The path of Chromium. If it is undefined, the tests that need a browser are skipped. */
export const chromiumPath = candidates.find(
  (path): path is string => path !== undefined && path !== "" && existsSync(path),
);

export function launchChromium(): Promise<Browser> {
  return chromium.launch({
    ...(chromiumPath === undefined ? {} : { executablePath: chromiumPath }),
    args: [
      "--headless",
      "--no-sandbox",
      "--disable-gpu",
      "--disable-background-networking",
      "--disable-component-update",
      "--no-first-run",
    ],
  });
}
