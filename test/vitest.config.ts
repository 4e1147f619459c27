/** Every test file belongs to exactly one project, and all projects share one queue (test/queue). */
import { fileURLToPath } from "node:url";
import { configDefaults, defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { budgetedPool, MAX_WORKERS } from "./queue/pool.ts";
import { LongestFirst } from "./queue/sequencer.ts";
import Summary from "./queue/summary.ts";

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

const STATIC = ["test/static/*.test.ts"];
const QUICK = [
  "{core,electron,renderer}/**/*.test.ts",
  "test/{repository,linearizability,queue}/*.test.ts",
  "test/simulation/first-seeds.test.ts",
  // A cluster, a drill and the UI, each as built.
  "test/shell/playbook.test.ts",
  "test/drills/command-line.test.ts",
  "test/window/labs.test.ts",
];
/** Tests that would double the time of `npm test`, although they are among its files. */
const SLOW = [
  "core/lab/eight-hours.test.ts",
  "core/lab/killed.test.ts",
  "core/lab/damaged-hosts.test.ts",
  "core/lab/library/same-lab.test.ts",
  "core/userland/resource-limits.test.ts",
  "test/repository/bench.test.ts",
];

function project(name: string, include: string[], exclude: string[]): TestProjectInlineConfiguration {
  return {
    root: here(".."),
    test: {
      name,
      include,
      exclude: [...configDefaults.exclude, "{dist,out,test/results}/**", ...exclude],
      pool: budgetedPool,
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
      expect: { poll: { timeout: 30_000 } },
      // Runs share their compiled modules.
      experimental: { fsModuleCache: true },
    },
  };
}

export default defineConfig({
  root: here(".."),
  test: {
    projects: [
      project("static", STATIC, []),
      // Whatever is named like a test and is in no other project, so that no file can be forgotten.
      project("long", configDefaults.include, [...STATIC, ...QUICK]),
      project("slow-unit", SLOW, []),
      project("quick", QUICK, SLOW),
    ],
    maxWorkers: MAX_WORKERS,
    sequence: { sequencer: LongestFirst },
    reporters: ["default", new Summary()],
  },
});
