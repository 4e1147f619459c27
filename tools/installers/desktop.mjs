/** Builds the installers of the desktop app. ELECTRON_OVERRIDE_DIST_PATH names a runtime to package instead of a downloaded one. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { build, Platform } from "electron-builder";
import { manifest, project } from "../freshness.mjs";
import { makeDeb } from "./deb.mjs";
import { makeTar } from "./tar.mjs";

/** Built with the system's tools. For the other formats, electron-builder downloads its own. */
const OWN = { deb: makeDeb, "tar.gz": (app, file, fast) => makeTar(app, manifest.name, file, fast) };

/**
 * @param {readonly string[]} kinds
 * @param {string} output a directory
 * @param {boolean} fast
 * @returns {Promise<string[]>} the installers' paths
 */
export async function makeDesktopInstallers(kinds, output, fast) {
  const runtime = process.env.ELECTRON_OVERRIDE_DIST_PATH;
  const built = await build({
    projectDir: resolve(project),
    targets: Platform.current().createTarget([...new Set(kinds.map((kind) => (kind in OWN ? "dir" : kind)))]),
    publish: "never",
    config: {
      directories: { output },
      ...(fast && { compression: "store" }),
      electronVersion: createRequire(import.meta.url)("electron/package.json").version,
      ...(runtime && {
        electronDist: runtime,
        electronVersion: readFileSync(join(runtime, "version"), "utf8").trim().replace(/^v/, ""),
      }),
    },
  });
  const files = built.filter((file) => !file.endsWith(".blockmap"));
  const app = join(output, process.arch === "x64" ? "linux-unpacked" : `linux-${process.arch}-unpacked`);
  for (const kind of kinds.filter((one) => one in OWN)) {
    const file = join(output, `${manifest.name}-${manifest.version}-linux-${process.arch}.${kind}`);
    OWN[kind](app, file, fast);
    files.push(file);
  }
  return files;
}
