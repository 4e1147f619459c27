/** Collects the licenses of the bundled packages, which require that their text is distributed. */
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { dist, project } from "./freshness.mjs";

const PACKAGE_DIRECTORY = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;
const LINE = "-".repeat(80);

/** Third-party code inside a package that its own license file does not name. */
const HELD = { "jq-wasm": "core/userland/tools/jq/LICENCES.txt" };

function licenceOf(directory) {
  const { name, version, license } = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
  const file = readdirSync(directory).find((one) => /^(licen[cs]e|copying)/i.test(one));
  const texts = [file && join(directory, file), HELD[name] && join(project, HELD[name])].filter(Boolean);
  return `${name} ${version}: ${license}\n${texts.map((path) => `\n${readFileSync(path, "utf8").trim()}\n`).join("")}`;
}

/**
 * @param {string} part of the product
 * @param {readonly string[]} files bundled in it
 */
export function writeLicences(part, files) {
  const directories = new Set(files.flatMap((file) => PACKAGE_DIRECTORY.exec(file.replaceAll("\\", "/"))?.[0] ?? []));
  mkdirSync(join(dist, "licences"), { recursive: true });
  writeFileSync(join(dist, "licences", `${part}.txt`), [...directories].sort().map(licenceOf).join(`\n${LINE}\n\n`));
}
