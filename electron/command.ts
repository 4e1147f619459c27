/**
 * The installed app's `quorum-lab` command, run by Electron as plain Node.js, or on Windows by node.exe. It starts the
 * app or runs the npm package's CLI.
 */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { useBrowser } from "./browser-fallback.ts";
import { programFor, windowArguments } from "./options.ts";
import { windowObstacle } from "./window-obstacle.ts";
import { watchWindow, WATCH_OPTION } from "./window-watch.ts";

// Otherwise the app, or a browser that is opened, would inherit it.
delete process.env["ELECTRON_RUN_AS_NODE"];
const args = process.argv.slice(2);
const executable = process.platform === "win32" ? join(__dirname, "../../Quorum Lab.exe") : process.execPath;

async function openApp(): Promise<void> {
  let reason = windowObstacle(executable);
  if (reason === undefined) {
    const app = spawn(executable, windowArguments(args), { stdio: ["inherit", "inherit", "inherit", "ipc"] });
    let isStopped = false;
    const stop = (signal: NodeJS.Signals): void => {
      isStopped = true;
      app.kill(signal);
    };
    process.on("SIGINT", stop).on("SIGTERM", stop);
    // A failure to start it is followed by "close" too.
    app.on("error", (error) => process.stderr.write(`quorum-lab: ${error.message}\n`));
    const closed = new Promise<number | null>((resolve) => app.once("close", resolve));
    reason = await watchWindow(app, closed);
    process.exitCode = (await closed) ?? 1;
    process.off("SIGINT", stop).off("SIGTERM", stop);
    if (isStopped) return;
  }
  if (reason !== undefined) process.exitCode = await useBrowser(reason, __filename, args);
}

/** The app has started this process, because it was not started through this command. */
async function watchParent(): Promise<void> {
  const reason = await watchWindow(process, new Promise((resolve) => process.once("disconnect", resolve)));
  if (reason !== undefined) process.exitCode = await useBrowser(reason, __filename, args.slice(1));
  else if (process.connected) process.disconnect?.();
}

const program = programFor(args, existsSync);
if (args[0] === WATCH_OPTION && process.send !== undefined) void watchParent();
else if (program === undefined) void openApp();
else {
  const path = join(__dirname, "../bin", program.name);
  process.argv = [process.execPath, path, ...program.args];
  createRequire(__filename)(path);
}
