/**
 * The desktop app's entry point: turns on V8 code caches, then loads the bundle of main.ts. The caches must be made on
 * the user's computer, because those of the build do not fit Electron's V8.
 */
import { mkdirSync } from "node:fs";
import { enableCompileCache } from "node:module";
import { join } from "node:path";
import { app } from "electron";
import { userDataDirectory } from "../core/cli/directories.ts";
import { chromiumDirectory } from "./chromium-data.ts";

const directory = join(chromiumDirectory(app.getPath("userData"), userDataDirectory()), "Program Cache");
try {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  enableCompileCache(directory);
  // Inherited by members and API servers: see tools/launcher-caches.cjs.
  process.env["QUORUM_LAB_CODE_CACHE"] = directory;
} catch (error) {
  process.stderr.write(`quorum-lab: starting without code caches: ${(error as Error).message}\n`);
}

await import(new URL("app.mjs", import.meta.url).href);
