/**
 * Generates `catalog.ts` in each directory whose files are plug-ins of one kind, so that a new file or subdirectory
 * needs no registration. Runs in `npm run generate` and in every build. `--check` only reports outdated catalogs.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const project = fileURLToPath(new URL("..", import.meta.url));

/**
 * - `part`: the name that a plug-in exports.
 * - `entryFile`: the file that exports it when the plug-in is a subdirectory.
 * - `grouped`: plug-ins may also be one level down, in a subdirectory that groups them.
 * - `asNamed`: export each plug-in under its file name, without converting it to camel case.
 */
const CATALOGS = [
  { directory: "core/userland/commands", part: "commands", entryFile: "index.ts", grouped: true },
  { directory: "core/drills/checks/kinds", part: "kind", asNamed: true },
  { directory: "core/kubernetes/schema/table", part: "apis" },
  { directory: "core/contract/faults/link", part: "fault" },
  { directory: "core/contract/faults/host", part: "fault", asNamed: true },
  { directory: "core/lab/faults/damage", part: "damage", asNamed: true },
  { directory: "renderer/views", part: "view", entryFile: "view.ts" },
];

const camel = (name) => name.replace(/-(\w)/g, (_, letter) => letter.toUpperCase());

function catalogOf({ directory, part, entryFile, grouped = false, asNamed = false }) {
  const isPart = (file) =>
    /(?<!\.test)\.ts$/.test(file) &&
    existsSync(join(project, directory, file)) &&
    new RegExp(`^export const ${part}\\b`, "m").test(readFileSync(join(project, directory, file), "utf8"));
  const partsIn = (group) =>
    readdirSync(join(project, directory, group), { withFileTypes: true }).flatMap((entry) => {
      const file = entry.isDirectory() ? `${entry.name}/${entryFile}` : entry.name;
      if (isPart(group + file)) return [{ group, file }];
      return grouped && group === "" && entry.isDirectory() ? partsIn(`${entry.name}/`) : [];
    });
  const lines = partsIn("")
    .sort((a, b) => (a.file < b.file ? -1 : 1))
    .map(({ group, file }) => {
      const name = file.replace(/(\/[^/]*)?\.ts$/, "");
      return `export { ${part} as ${asNamed ? JSON.stringify(name) : camel(name)} } from "./${group}${file}";`;
    });
  return `// Made by tools/catalogs.mjs from the files in this directory. Do not edit.\n${lines.join("\n")}\n`;
}

/** @returns the catalogs that were out of date; they are rewritten unless `check` is set */
export function writeCatalogs(check = false) {
  const stale = [];
  for (const catalog of CATALOGS) {
    const path = join(project, catalog.directory, "catalog.ts");
    const text = catalogOf(catalog);
    if (existsSync(path) && readFileSync(path, "utf8") === text) continue;
    stale.push(`${catalog.directory}/catalog.ts`);
    if (!check) writeFileSync(path, text);
  }
  return stale;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const check = process.argv.includes("--check");
  for (const path of writeCatalogs(check)) {
    console.log(check ? `${path} is not up to date: npm run generate` : path);
    if (check) process.exitCode = 1;
  }
}
