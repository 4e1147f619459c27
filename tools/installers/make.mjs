/**
 * `npm run installers -- [KIND...] [--fast] [--out DIR]`: packages dist as the installers of this system, each with its
 * checksum in FILE.sha256. The kind `cli` is the command-line archive, and `dir` is only the desktop app's directory.
 * `--fast` uses minimal compression.
 *
 * Run it with `node --single-threaded`. Node can deadlock at exit if a background compilation waits for a garbage
 * collection (nodejs/node#54918), and the last step of packaging reads the whole Electron binary into memory.
 */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { project } from "../freshness.mjs";
import { makeCliArchive } from "./cli.mjs";
import { Refusal } from "./node-runtime.mjs";

const KINDS = { linux: ["cli", "deb", "tar.gz", "AppImage"], darwin: ["dmg"], win32: ["nsis"] }[process.platform];

/** Writes the checksum in the format of `sha256sum --check`. */
function finish(file) {
  const content = readFileSync(file);
  writeFileSync(`${file}.sha256`, `${createHash("sha256").update(content).digest("hex")}  ${basename(file)}\n`);
  console.log(`${file} (${(content.length / 1e6).toFixed(1)} MB)`);
}

const { values, positionals } = parseArgs({
  options: { fast: { type: "boolean", default: false }, out: { type: "string", default: join(project, "out") } },
  allowPositionals: true,
});
const kinds = positionals.length > 0 ? positionals : KINDS;
if (kinds.some((kind) => kind !== "dir" && !KINDS.includes(kind))) {
  console.error(`on this system the kinds are ${KINDS.join(", ")} and dir`);
  process.exit(2);
}
const output = resolve(values.out);

try {
  if (kinds.includes("cli")) finish(makeCliArchive(output, values.fast));
} catch (error) {
  if (!(error instanceof Refusal)) throw error;
  // The desktop app does not contain this Node.js, so it is still built.
  console.error(`The command-line archive was not built. ${error.message}`);
  process.exitCode = 1;
}

const desktopKinds = kinds.filter((kind) => kind !== "cli");
if (desktopKinds.length > 0) {
  // Loaded here, so that the command-line archive needs no electron-builder.
  const { makeDesktopInstallers } = await import("./desktop.mjs");
  for (const file of await makeDesktopInstallers(desktopKinds, output, values.fast)) finish(file);
}
