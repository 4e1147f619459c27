/**
 * A second process watches whether the app's first window opens, because Chromium aborts the app if it cannot start its
 * sandbox or its GPU process. The watcher is the `quorum-lab` command, as the app's parent or as its child.
 */
import { spawn } from "node:child_process";
import type { EventEmitter } from "node:events";
import type { NoWindowReason } from "../core/contract/window/no-window.ts";

export const WATCH_OPTION = "--watch-window";

/** "settled": the user has seen a window or an error, or the app quits in order. "page": the page did not load. */
type WindowReport = "settled" | "page";

/** The watcher's side. @returns why the browser is needed; undefined as soon as it is not */
export function watchWindow(app: EventEmitter, ended: Promise<unknown>): Promise<NoWindowReason | undefined> {
  return new Promise((resolve) => {
    let reason: NoWindowReason = "crash";
    app.once("message", (report: WindowReport) => (report === "page" ? (reason = report) : resolve(undefined)));
    // The browser's lab must wait until the app has released the lab's directory.
    void ended.then(() => resolve(reason));
  });
}

/**
 * The app's side. An app that was started directly, as from the Finder or the Start menu, starts its own watcher.
 * @param command the path of command.cjs
 * @returns a function that sends the first report, and returns false for later ones
 */
export function connectToWatcher(command: string, args: readonly string[]): (report: WindowReport) => boolean {
  let watcher: { readonly connected: boolean; send?(report: string, sent: () => void): unknown } = process;
  if (process.send === undefined) {
    const child = spawn(process.execPath, [command, WATCH_OPTION, ...args], {
      env: { ...process.env, ELECTRON_RUN_AS_NODE: "1" },
      stdio: ["ignore", "ignore", "ignore", "ipc"],
      detached: true,
    });
    child.on("error", (error) => process.stderr.write(`quorum-lab: the window is not watched: ${error.message}\n`));
    watcher = child;
  }
  let hasReported = false;
  return (report) => {
    if (hasReported) return false;
    hasReported = true;
    // With a callback, a watcher that has exited is no uncaught error.
    if (watcher.connected) watcher.send?.(report, () => undefined);
    return true;
  };
}
