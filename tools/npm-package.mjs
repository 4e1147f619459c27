/** Writes the npm package's own files: commands that npm can link on every system, and the test API with its types. */
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { manifest, project } from "./freshness.mjs";
import { launcherText } from "./launcher.mjs";

/** The script of dist/lib behind the API, and what it exports. */
const API = "quorum-lab";
const API_EXPORTS = ["startCluster"];

/** npm generates the Windows command from the shebang, and Windows has no /bin/sh. */
const commandText = (name) => `#!/usr/bin/env node\nrequire("../bin/${name}");\n`;

/** The reference declares Symbol.asyncDispose for users without Node's types. */
const typesText = (contract) =>
  `/// <reference lib="esnext.disposable" />\n${contract}\nexport declare const startCluster: StartCluster;\n`;

/** @param {readonly string[]} parts modules that are separate scripts in dist/lib, as for a launcher */
export function writeNpmPackage(parts) {
  const { bin, exports } = manifest;
  const write = (path, text) => {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  };
  for (const [name, path] of Object.entries(bin)) {
    write(path, commandText(name));
    chmodSync(join(project, path), 0o755);
  }
  write(exports["."].default, launcherText(API, { parts, exports: API_EXPORTS }));
  write(exports["."].types, typesText(readFileSync(join(project, "core/api/contract.ts"), "utf8")));
}
