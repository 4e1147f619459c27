/** Whether dist is up to date. Every start checks this, so it must not load a bundler. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const project = fileURLToPath(new URL("..", import.meta.url));
export const dist = join(project, "dist");
export const manifest = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
const SOURCES = ["core", "electron", "renderer", "resources", "tools", "package.json", "package-lock.json"];
const stamp = join(dist, ".stamp");

/** The code caches are made for one Node build. */
const nodeBuild = () => `${process.version} ${statSync(process.execPath).size}`;

/** Hashes the names, sizes and times of all sources. */
function fingerprint() {
  const names = [];
  const numbers = [];
  const note = (name) => {
    const info = statSync(project + name, { throwIfNoEntry: false });
    if (info?.isDirectory()) visit(name);
    else if (info !== undefined) {
      names.push(name);
      numbers.push(info.size, info.mtimeMs);
    }
  };
  const visit = (directory) => {
    for (const entry of readdirSync(project + directory, { withFileTypes: true })) {
      const name = `${directory}/${entry.name}`;
      if (entry.name === "node_modules" || entry.name === "testing") continue;
      if (entry.isDirectory()) visit(name);
      else if (!name.endsWith(".test.ts")) note(name);
    }
  };
  for (const source of SOURCES) note(source);
  return createHash("sha256").update(names.join("\n")).update(new Float64Array(numbers)).digest("hex");
}

let now;

/** @returns {"nothing" | "caches" | "everything"} */
export function staleParts() {
  now ??= fingerprint();
  const [sources, node] = existsSync(stamp) ? readFileSync(stamp, "utf8").split("\n") : [];
  if (sources !== now) return "everything";
  return node === nodeBuild() ? "nothing" : "caches";
}

export const isFresh = () => staleParts() === "nothing";

/** Records dist as built from the sources that `staleParts` saw, or else from the current ones. */
export function noteBuilt() {
  writeFileSync(stamp, `${now ?? fingerprint()}\n${nodeBuild()}`);
}
