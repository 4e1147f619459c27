/** Assigns every test file to one suite, by its name or its directory. Each suite is a project of Vitest. */
import { readdirSync } from "node:fs";
import { join } from "node:path";

/** In the order in which they run. `npm test` runs the first four, and `.ci/run` adds `e2e`. */
export type Suite = "static" | "fast" | "renderer" | "smoke" | "e2e" | "system";

const NAMED_SUITE = /\.(fast|smoke|e2e|system)\.test\.ts$/;
const FAST_DIRECTORY = /^test\/(linearizability|raft|repository|runner)\//;
const TEST_FILE = /\.(test|spec)\.\w+$/;
const NOT_SOURCE = /^(dist|out|test\/results)$|(^|\/)(\.git|node_modules)$/;

/** @param file relative to the project, with forward slashes */
export function suiteOf(file: string): Suite {
  const named = NAMED_SUITE.exec(file)?.[1];
  if (named !== undefined) return named as Suite;
  if (file.startsWith("test/static/")) return "static";
  if (file.startsWith("renderer/")) return "renderer";
  return !file.startsWith("test/") || FAST_DIRECTORY.test(file) ? "fast" : "system";
}

/** Searches the whole project, so that no file can be forgotten. @returns paths as `suiteOf` takes them */
export function testFiles(root: string, directory: string = ""): string[] {
  return readdirSync(join(root, directory), { withFileTypes: true }).flatMap((entry) => {
    const path = directory + entry.name;
    if (entry.isDirectory()) return NOT_SOURCE.test(path) ? [] : testFiles(root, `${path}/`);
    return TEST_FILE.test(path) ? [path] : [];
  });
}
