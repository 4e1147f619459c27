/** One project for each suite of test/runner/suites.ts. A suite starts when the suite before it has ended. */
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig, type TestProjectInlineConfiguration, type ViteUserConfig } from "vitest/config";
import { type Suite, suiteOf, testFiles } from "./runner/suites.ts";
import Summary from "./runner/summary.ts";

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const root = here("..");
const files = testFiles(root);
/** Each worker needs memory for its modules, and most files start several processes more. */
const cores = Math.min(availableParallelism(), 8);

interface Workers {
  readonly maxWorkers: number;
  /** whether each file gets a process of its own */
  readonly isolate: boolean;
}

const WORKERS: Readonly<Record<Suite, Workers>> = {
  static: { maxWorkers: cores + 1, isolate: false },
  // Loading the modules costs as much as many of these tests. No file may leave state behind.
  fast: { maxWorkers: cores + 1, isolate: false },
  renderer: { maxWorkers: cores, isolate: false },
  // These files run clusters in real time. In the gate, each gets a core.
  smoke: { maxWorkers: cores, isolate: true },
  e2e: { maxWorkers: cores, isolate: true },
  // These files wait for about half of their time.
  system: { maxWorkers: Math.floor(cores * 1.5), isolate: true },
};

const COMPONENTS: ViteUserConfig = {
  plugins: [svelte({ configFile: false, compilerOptions: { runes: true, dev: false, hmr: false } })],
  // Svelte can mount a component only in its build for browsers.
  resolve: { conditions: ["browser"] },
};

const projects = Object.entries(WORKERS).map(([name, workers], groupOrder): TestProjectInlineConfiguration => ({
  extends: true,
  ...(name === "renderer" ? COMPONENTS : {}),
  test: { name, include: files.filter((file) => suiteOf(file) === name), sequence: { groupOrder }, ...workers },
}));

export default defineConfig({
  root,
  test: {
    projects,
    reporters: ["default", new Summary()],
    env: {
      // The same kubectl on every computer. Tests of an installed kubectl set this themselves.
      QUORUM_LAB_KUBECTL: process.env["QUORUM_LAB_KUBECTL"] ?? "own",
      // Nothing is left in the user's cache directory.
      QUORUM_LAB_CODE_CACHE: "off",
    },
    // The Node flags of tools/test.mjs.
    execArgv: process.execArgv,
    setupFiles: [here("runner/seed-properties.ts"), here("runner/no-open-lab.ts"), here("runner/own-data.ts")],
    // For `it.concurrent`.
    maxConcurrency: 3,
    // Generous, for busy computers: no test measures speed.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // Many polls start a program or search a page, which takes CPU time from what they wait for.
    expect: { poll: { timeout: 30_000, interval: 100 } },
    // Runs share their compiled modules.
    fsModuleCache: true,
  },
});
