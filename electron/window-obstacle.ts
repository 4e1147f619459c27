/** Finds what would keep Chromium from starting with its sandbox on Linux. The window never runs without it. */
import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { dirname, join } from "node:path";
import type { NoWindowReason } from "../core/contract/window/no-window.ts";

const SET_USER_ID = 0o4000;

/** @param executable Electron's */
export function windowObstacle(executable: string): NoWindowReason | undefined {
  if (process.platform !== "linux") return undefined;
  if (!process.env["DISPLAY"] && !process.env["WAYLAND_DISPLAY"]) return "display";
  if (process.getuid?.() === 0) return "root";
  const helper = statSync(join(dirname(executable), "chrome-sandbox"), { throwIfNoEntry: false });
  if (helper?.uid === 0 && (helper.mode & SET_USER_ID) !== 0) return undefined;
  // The test of the AppImage's launcher. Without `unshare` there is no status, and Chromium gets its try.
  const { status } = spawnSync("unshare", ["-Ur", "true"], { stdio: "ignore" });
  return status === null || status === 0 ? undefined : "sandbox";
}
