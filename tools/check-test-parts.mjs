/** `node tools/check-test-parts.mjs [DIRECTORY]`: fails if no part of `npm run test:all` runs one of the test files. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { project } from "./freshness.mjs";
import { PATHS, QUICK, REST } from "./test-parts.mjs";

const root = process.argv[2] ?? project;
const NOT_SOURCE = /(^|\/)node_modules$|^(\.git|dist|out|test\/results)$/;

/** @returns {string[]} everything that is named like a test, even if Vitest's configuration would not find it */
function testFiles(directory) {
  return readdirSync(join(root, directory), { withFileTypes: true }).flatMap((entry) => {
    const path = directory + entry.name;
    if (NOT_SOURCE.test(path)) return [];
    if (entry.isDirectory()) return testFiles(`${path}/`);
    return /\.(test|spec)\.[cm]?[jt]s$/.test(path) ? [path] : [];
  });
}

const paths = [...QUICK, ...Object.values(REST)].flat().flatMap((part) => PATHS[part] ?? []);
for (const file of testFiles("")) {
  if (!file.endsWith(".test.ts")) console.error(`${file}: never runs, because its name does not end in .test.ts`);
  else if (paths.some((path) => file.startsWith(path))) continue;
  else console.error(`${file}: belongs to no part; add its directory to tools/test-parts.mjs`);
  process.exitCode = 1;
}
