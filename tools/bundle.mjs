/** Bundles code for Node. */
import { basename, join } from "node:path";
import { build } from "esbuild";
import { identityConstants } from "./build-identity.mjs";
import { project } from "./freshness.mjs";
import { lazyModules } from "./lazy-modules.mjs";

/** Dependencies of just-bash that only its unused commands need. They would add megabytes to the bundle. */
const UNUSED = [
  "@mongodb-js/zstd",
  "fast-xml-parser",
  "file-type",
  "guarded-fetch",
  "node-liblzma",
  "re2js",
  "run",
  "sql.js",
  "undici",
];
const alias = Object.fromEntries(UNUSED.map((name) => [name, join(project, "tools/empty-module.cjs")]));

export const common = {
  alias,
  bundle: true,
  loader: { ".sh": "text" },
  platform: "node",
  target: "node26",
  minifySyntax: true,
  legalComments: "none",
  logLevel: "warning",
};

/**
 * Bundles programs as scripts that evaluate to a CommonJS module function, which tools/launcher.mjs calls.
 * - `import()` becomes `require`, because V8 has no module loader for a script restored from a code cache.
 * - The output is ASCII, so it is read without decoding and takes one byte per character in memory.
 * @param {import("esbuild").BuildOptions} entries `outfile` or `outdir` must be the project's directory: source names
 *   are relative to it
 * @param {{ external?: readonly string[], rare?: readonly string[], maps?: boolean }} options `rare`: modules to load
 *   on first use
 * @returns {Promise<{ scripts: { name: string, text: string, map?: string }[], files: string[] }>} the scripts with
 *   their source maps (for core/base/platform/node/source-stack.ts), and the bundled files
 */
export async function bundleScripts(entries, { external = [], rare = [], maps = true } = {}) {
  const { outputFiles, metafile } = await build({
    ...common,
    ...entries,
    format: "cjs",
    minifyWhitespace: true,
    // Short lines limit how far the escapes added below shift source map positions.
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
      ...identityConstants(),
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

/** The directive must come first. esbuild's own would follow `__scriptUrl`, and a bundled package gets none. */
function asFunction(text) {
  const url = text.includes("__scriptUrl")
    ? 'const __scriptUrl=require("node:url").pathToFileURL(__filename).href;'
    : "";
  // esbuild escapes strings. Other non-ASCII characters are in regular expressions, which accept the same escapes.
  return `(function(exports,require,module,__filename,__dirname){"use strict";${url}\n${text}\n})`.replace(
    /[^\x00-\x7f]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

function oneLineLower(text) {
  const map = JSON.parse(text);
  return JSON.stringify({ ...map, mappings: `;${map.mappings}` });
}
