/** The system's Chromium under Playwright, for tests of the window and for pictures of it. */
import { existsSync } from "node:fs";
import { chromium } from "playwright-core";
import type { Browser, BrowserContextOptions } from "playwright-core";

/** The shell without windows of its own first: it is the same browser, and opens pages sooner. */
const candidates = [
  process.env["CHROMIUM"],
  "/usr/bin/chromium-headless-shell",
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
];

/**
 * For pages whose host goes away: in a page without a quiet moment the code of what is not open is not on its way just then,
 * which the browser would complain of.
 */
export const WITHOUT_QUIET = "window.requestIdleCallback = () => 0";

/** Moving marks take half of what a page costs: those tests have them that look at them, with `reducedMotion: "no-preference"`. */
export const CALM: BrowserContextOptions = { viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" };

/** Where Chromium is, or undefined: then the tests that need it are skipped by name. */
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
