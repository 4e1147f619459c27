/** `quorum-lab` of the installed app, run by Electron as plain node: it opens the window, or is the same program as in the npm package. */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { programFor } from "./options.ts";

// the window would inherit it, and so would a browser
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
