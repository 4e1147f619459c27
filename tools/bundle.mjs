/** How code for node is bundled. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { build } from "esbuild";
import { manifest, project } from "./freshness.mjs";
import { lazyModules } from "./lazy-modules.mjs";

/** Dependencies of just-bash that only its unused commands need. They would add megabytes to the bundle. */
const UNUSED = [
  "@mongodb-js/zstd",
  "fast-xml-parser",
  "file-type",
  "node-liblzma",
  "quickjs-emscripten",
  "re2js",
  "sql.js",
  "undici",
];
const alias = Object.fromEntries(UNUSED.map((name) => [name, join(project, "tools/empty-module.cjs")]));

/** The commit that `--version` prints; empty outside a git checkout. */
function commit() {
  if (!existsSync(join(project, ".git"))) return "";
  const describe = ["describe", "--always", "--dirty", "--abbrev=8", "--exclude=*"];
  return spawnSync("git", describe, { cwd: project, encoding: "utf8" }).stdout?.trim() ?? "";
}

export const common = {
  alias,
  bundle: true,
  platform: "node",
  target: "node20",
  minifySyntax: true,
  legalComments: "none",
  logLevel: "warning",
};

/**
 * Programs, or parts of one, each as a script whose value is the function that node's own loader would make of the module: what
 * tools/launcher.mjs starts. Sources that several have in common are read once.
 * - `import()` becomes a require, because in a script that came from a code cache V8 knows nobody to ask for a module.
 * - All is ASCII, so that a script is read without being decoded and takes one byte a letter in memory.
 * @param {import("esbuild").BuildOptions} entries with `outfile` or `outdir` in the project's folder, from which sources are named
 * @param {{ external?: readonly string[], rare?: readonly string[], maps?: boolean }} options `rare`: modules to load when they are first used
 * @returns {Promise<{ scripts: { name: string, text: string, map?: string }[], files: string[] }>} with maps by which
 *   core/base/platform/node/source-stack.ts finds places of the source, and the files that are in the scripts
 */
export async function bundleScripts(entries, { external = [], rare = [], maps = true } = {}) {
  const { outputFiles, metafile } = await build({
    ...common,
    ...entries,
    format: "cjs",
    minifyWhitespace: true,
    // what is written in escapes below moves the rest of its line only
    lineLimit: 500,
    supported: { "dynamic-import": false },
    write: false,
    metafile: true,
    sourcemap: maps && "external",
    sourcesContent: false,
    external: [...external],
    plugins: [lazyModules(rare)],
    define: {
      "import.meta.url": "__scriptUrl",
      QUORUM_LAB_VERSION: JSON.stringify(manifest.version),
      QUORUM_LAB_COMMIT: JSON.stringify(commit()),
    },
  });
  const scripts = outputFiles
    .filter(({ path }) => path.endsWith(".js"))
    .map(({ path, text }) => ({
      name: basename(path, ".js"),
      text: asFunction(text),
      map: maps ? oneLineLower(outputFiles.find((file) => file.path === `${path}.map`).text) : undefined,
    }));
  return { scripts, files: Object.keys(metafile.inputs) };
}

/** One script. @param {string} name without .js @param {import("esbuild").BuildOptions} entry */
export const bundleScript = async (name, entry, options) =>
  (await bundleScripts({ ...entry, outfile: join(project, `${name}.js`) }, options)).scripts[0];

function asFunction(text) {
  const url = text.includes("__scriptUrl")
    ? 'const __scriptUrl=require("node:url").pathToFileURL(__filename).href;'
    : "";
  // esbuild writes strings in ASCII; what is left stands in regular expressions, which take the same escapes
  return `(function(exports,require,module,__filename,__dirname){${url}\n${text}\n})`.replace(
    /[^\x00-\x7f]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

function oneLineLower(text) {
  const map = JSON.parse(text);
  return JSON.stringify({ ...map, mappings: `;${map.mappings}` });
}
