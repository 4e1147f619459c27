/**
 * The installed app's `quorum-lab` command, run by Electron as plain Node.js. It starts the app or runs the npm
 * package's CLI.
 */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { programFor } from "./options.ts";

// Otherwise the app, or a browser that is opened, would inherit it.
delete process.env["ELECTRON_RUN_AS_NODE"];
const args = process.argv.slice(2);
const program = programFor(args, existsSync);

if (program === undefined) {
  const app = spawn(process.execPath, args, { stdio: "inherit" });
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => app.kill(signal));
  app.on("exit", (code) => (process.exitCode = code ?? 1));
} else {
  const path = join(__dirname, "../bin", program.name);
  process.argv = [process.execPath, path, ...program.args];
  createRequire(__filename)(path);
}
