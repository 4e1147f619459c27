/** Runs a new lab with its UI in Chromium, for scripts that take pictures or measurements. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { quorumLabOrThrow, start } from "../shell/quorum-lab.ts";
import { launchChromium } from "./browser.ts";
import { addressOf } from "./program-address.ts";

export const WINDOW_SIZE = { width: 1280, height: 800 };

/**
 * @param options of `quorum-lab lab create`
 * @param use gets the page, a temporary directory, and the lab process
 */
export async function withLabInBrowser(
  name: string,
  options: readonly string[],
  use: (page: Page, directory: string, lab: ReturnType<typeof start>) => Promise<void>,
): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-picture-"));
  const env = { ...process.env, XDG_DATA_HOME: join(directory, "data") };
  await quorumLabOrThrow(["lab", "create", name, ...options], { env });
  const lab = start(["--no-open", "--lab", name], { env });
  lab.child.stderr.pipe(process.stderr);
  const address = addressOf(lab.child);
  const browser = await launchChromium();
  try {
    const page = await browser.newPage({ viewport: WINDOW_SIZE });
    page.setDefaultTimeout(60_000);
    await page.goto(await address);
    await page.getByTestId("welcome-close").click();
    await use(page, directory, lab);
  } finally {
    await browser.close();
    await lab.stop("SIGINT");
    rmSync(directory, { recursive: true, force: true });
  }
}
