/** Shows the served UI in the user's browser, and decides when serving ends. */
import { setTimeout as sleep } from "node:timers/promises";
import {
  mayLackTerminal,
  NO_WINDOW_PARAMETER,
  NO_WINDOW_VARIABLE,
  noWindowReason,
} from "../contract/window/no-window.ts";
import type { UiServer } from "../lab/ui-server/serve-ui.ts";
import { userDataDirectory } from "./directories.ts";
import { openBrowser } from "./open-browser.ts";
import { answerSecondStarts, askRunningApp } from "./second-start.ts";

const POLL_MS = 1000;
/** Long enough for a reload. Polls are counted, so that a suspended computer does not use them up. */
const POLLS_WITHOUT_TAB = 15;
/** Long enough for a browser's first start. In a terminal, the user can take any time to open the printed address. */
const POLLS_FOR_BROWSER = process.stdout.isTTY ? Infinity : 180;

const reason = noWindowReason(process.env[NO_WINDOW_VARIABLE]);
const replacesWindow = mayLackTerminal(reason);

/** The UI's address. If the browser replaces the desktop window, the page says why. */
export function pageAddress(served: UiServer): URL {
  const url = new URL(served.url);
  if (reason !== undefined) url.searchParams.set(NO_WINDOW_PARAMETER, reason);
  return url;
}

/** @returns whether this is a second start of the desktop app, for which the running app has opened a tab */
export async function showRunningApp(): Promise<boolean> {
  if (!replacesWindow || !(await askRunningApp(userDataDirectory()))) return false;
  process.stderr.write("quorum-lab: the app is already running, and has opened a tab\n");
  return true;
}

/** Waits for the signal. If the browser replaces the desktop window, being without a tab ends the wait too. */
export async function untilUserQuits(served: UiServer, signal: AbortSignal, hasDefaultLab = false): Promise<void> {
  let pollsLeft = replacesWindow ? POLLS_FOR_BROWSER : Infinity;
  const openTab = (): void => {
    pollsLeft = POLLS_FOR_BROWSER;
    openBrowser(pageAddress(served).href);
  };
  const stopAnswering = replacesWindow && hasDefaultLab ? answerSecondStarts(userDataDirectory(), openTab) : undefined;
  while (!signal.aborted && pollsLeft-- > 0) {
    if (replacesWindow && served.hasHadWindow()) pollsLeft = POLLS_WITHOUT_TAB;
    await sleep(POLL_MS, undefined, { signal }).catch(() => undefined);
  }
  stopAnswering?.();
  if (!signal.aborted) process.stderr.write("quorum-lab: quitting, because no browser tab shows the lab\n");
}
