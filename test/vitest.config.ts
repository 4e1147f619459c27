/**
 * All test files share one queue (test/queue). They are not divided into projects, because a worker keeps its loaded
 * modules only within a project.
 */
import { fileURLToPath } from "node:url";
import { configDefaults, defineConfig } from "vitest/config";
import { budgetedPool, MAX_WORKERS } from "./queue/pool.ts";
import { LongestFirst } from "./queue/sequencer.ts";
import Summary from "./queue/summary.ts";

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

export default defineConfig({
  root: here(".."),
  test: {
    // Whatever else is named like a test is included, so that no file can be forgotten.
    exclude: [...configDefaults.exclude, "{dist,out,test/results}/**"],
    pool: budgetedPool,
    maxWorkers: MAX_WORKERS,
    sequence: { sequencer: LongestFirst },
    reporters: ["default", new Summary()],
    env: {
      // The same kubectl on every computer. Tests of an installed kubectl set this themselves.
      QUORUM_LAB_KUBECTL: process.env["QUORUM_LAB_KUBECTL"] ?? "own",
      // Nothing is left in the user's cache directory.
      QUORUM_LAB_CODE_CACHE: "off",
    },
    // The Node flags of tools/test.mjs.
    execArgv: process.execArgv,
    // Files share a process, because loading the modules costs as much as many tests. No file may leave state behind.
    isolate: false,
    setupFiles: [here("queue/measure.ts"), here("no-open-lab.ts")],
    // For `it.concurrent`.
    maxConcurrency: 3,
    // Generous, for busy computers: no test measures speed.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // Many polls start a program or search a page, which takes CPU time from what they wait for.
    expect: { poll: { timeout: 30_000, interval: 100 } },
    // Runs share their compiled modules.
    experimental: { fsModuleCache: true },
  },
});
