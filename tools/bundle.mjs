/** How code for node is bundled. */
import { join } from "node:path";
import { build } from "esbuild";
import { manifest, project } from "./freshness.mjs";
import { lazyModules } from "./lazy-modules.mjs";

export const common = { bundle: true, platform: "node", target: "node20", minifySyntax: true, legalComments: "none", logLevel: "warning" };

/**
 * A program, or a part of one, as a script whose value is the function that node's own loader would make of the module: what
 * tools/launcher.mjs starts.
 * - `import()` becomes a require, because in a script that came from a code cache V8 knows nobody to ask for a module.
 * - All is ASCII, so that a script is read without being decoded and takes one byte a letter in memory.
 * @param {string} name of the script, without .js
 * @param {import("esbuild").BuildOptions} entry
 * @param {{ external?: readonly string[], rare?: readonly string[] }} options `rare`: modules to load when they are first used
 * @returns {Promise<{ text: string, map: string, files: string[] }>} with a map by which core/ground/platform/node/source-stack.ts finds places of the source,
 *   and the files that are in it
 */
export async function bundleScript(name, entry, { external = [], rare = [] } = {}) {
  const { outputFiles, metafile } = await build({
    ...common,
    ...entry,
    format: "cjs",
    minifyWhitespace: true,
    // what is written in escapes below moves the rest of its line only
    lineLimit: 500,
    supported: { "dynamic-import": false },
    write: false,
    metafile: true,
    // sources are named from the project on
    outfile: join(project, `${name}.js`),
    sourcemap: "external",
    sourcesContent: false,
    external: [...external],
    plugins: [lazyModules(rare)],
    define: { "import.meta.url": "__scriptUrl", QUORUM_LAB_VERSION: JSON.stringify(manifest.version) },
  });
  const { text } = outputFiles.find(({ path }) => path.endsWith(".js"));
  const map = JSON.parse(outputFiles.find(({ path }) => path.endsWith(".map")).text);
  const url = text.includes("__scriptUrl") ? 'const __scriptUrl=require("node:url").pathToFileURL(__filename).href;' : "";
  return {
    // esbuild writes strings in ASCII; what is left stands in regular expressions, which take the same escapes
    text: `(function(exports,require,module,__filename,__dirname){${url}\n${text}\n})`.replace(
      /[^\x00-\x7f]/g,
      (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
    ),
    map: JSON.stringify({ ...map, mappings: `;${map.mappings}` }),
    files: Object.keys(metafile.inputs),
  };
}
