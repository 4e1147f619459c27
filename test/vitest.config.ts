import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Files that take longest, whatever their size says: begun last, each would run alone at the end. */
const LONGEST = /(eight-hours|same-answers-random|mixed-combinations|kubectl|cluster-life|same-as-bash)\.test\.ts$/;

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [
      ...sorted.filter(({ moduleId }) => LONGEST.test(moduleId)),
      ...sorted.filter(({ moduleId }) => !LONGEST.test(moduleId)),
    ];
  }
}

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

export default defineConfig({
  root: here(".."),
  test: {
    include: ["core/**/*.test.ts", "electron/**/*.test.ts", "test/**/*.test.ts"],
    pool: "forks",
    // the same on every machine; test/kube/installed-kubectl.test.ts has the machine's
    env: { QUORUM_LAB_KUBECTL: process.env["QUORUM_LAB_KUBECTL"] ?? "own" },
    // those of tools/test.mjs
    execArgv: process.execArgv,
    // files share a process and with it the modules, whose loading costs as much as many tests: none of them leaves anything behind
    isolate: false,
    sequence: { sequencer: LongestFirst },
    // of tests in a file that run side by side because they wait
    maxConcurrency: 3,
    // generous, for machines that are busy with other things: nothing is measured by it
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 30_000 } },
    // what one part has compiled the next one need not
    experimental: { fsModuleCache: true },
  },
});
