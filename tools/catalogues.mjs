/**
 * Writes the catalogues of folders whose files are parts of one kind: `npm run generate`, and every build. A new part is then one file,
 * or one folder, and is found by itself. `--check` only compares.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const project = fileURLToPath(new URL("..", import.meta.url));

/** What a file exports that is a part, and the file's name where a part is a folder. `asNamed`: its name is not made one of a variable. */
const CATALOGUES = [
  { folder: "core/userland/commands", part: "commands", inFolder: "index.ts" },
  { folder: "core/drills/checks/kinds", part: "kind" },
  { folder: "core/kubernetes/schema/table", part: "apis" },
  { folder: "core/contract/link-faults", part: "fault" },
  { folder: "core/contract/host-faults", part: "fault", asNamed: true },
  { folder: "core/lab/faults/damage", part: "damage", asNamed: true },
  { folder: "renderer/views", part: "view", inFolder: "view.ts" },
];

const camel = (name) => name.replace(/-(\w)/g, (_, letter) => letter.toUpperCase());

function catalogueOf({ folder, part, inFolder, asNamed = false }) {
  const isPart = (file) =>
    existsSync(join(project, folder, file)) &&
    new RegExp(`^export const ${part}\\b`, "m").test(readFileSync(join(project, folder, file), "utf8"));
  const lines = readdirSync(join(project, folder), { withFileTypes: true })
    .map((entry) => (entry.isDirectory() ? `${entry.name}/${inFolder}` : entry.name))
    .filter((file) => /(?<!\.test)\.ts$/.test(file) && isPart(file))
    .sort()
    .map((file) => {
      const name = file.replace(/(\/[^/]*)?\.ts$|\/.*$/, "");
      return `export { ${part} as ${asNamed ? JSON.stringify(name) : camel(name)} } from "./${file}";`;
    });
  return `// Made by tools/catalogues.mjs of what lies beside it: a new file is found by itself.\n${lines.join("\n")}\n`;
}

/** @returns the files that are not as they should be; they are written unless `check` */
export function writeCatalogues(check = false) {
  const stale = [];
  for (const catalogue of CATALOGUES) {
    const path = join(project, catalogue.folder, "catalogue.ts");
    const text = catalogueOf(catalogue);
    if (existsSync(path) && readFileSync(path, "utf8") === text) continue;
    stale.push(`${catalogue.folder}/catalogue.ts`);
    if (!check) writeFileSync(path, text);
  }
  return stale;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const check = process.argv.includes("--check");
  for (const path of writeCatalogues(check)) {
    console.log(check ? `${path} is not up to date: npm run generate` : path);
    if (check) process.exitCode = 1;
  }
}
