/** CI must not pass without testing: the test command, shards and the stage runner. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { inShard } from "../shard.ts";

const project = join(import.meta.dirname, "../..");

function run(program: string, args: readonly string[]) {
  const options = { cwd: project, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(program, args, options);
  return { status, stdout, stderr, lastLine: stdout.trimEnd().split("\n").at(-1) };
}

describe("npm test", () => {
  it("refuses a mistyped path beside a correct path", () => {
    expect(run(process.execPath, ["tools/test.mjs", "test/raft", "test/rafts"])).toMatchObject({
      status: 2,
      stderr: "no such file or directory: test/rafts\n",
    });
  });

  it("refuses --changed, and names the command that finds the system tests", () => {
    expect(run(process.execPath, ["tools/test.mjs", "--changed"])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining("npm run test:all -- DIRECTORY"),
    });
  });
});

describe("shards", () => {
  const items = ["a", "b", "c", "d", "e"];

  it("contain every item once", () => {
    expect(["1/3", "2/3", "3/3"].map((shard) => inShard(items, shard))).toEqual([["a", "d"], ["b", "e"], ["c"]]);
    expect(inShard(items, "")).toEqual(items);
  });

  it.each(["0/3", "4/3", "2", "6/9"])("refuse %s", (shard) => {
    expect(() => inShard(items, shard)).toThrow(`SHARD=${shard}`);
  });
});

describe.runIf(process.platform === "linux")("the stage runner (Linux)", () => {
  const STAGES = `
    set -euo pipefail
    . .ci/lib/stages.sh
    sharded=1
    stage broken "stops at an error" "false; echo continued"
    stage --background late "fails after its tests" "echo '2 passed, 0 failed'; exit 3"
    stage empty "runs no test" "echo '0 passed, 0 failed, 0 skipped'"
    stage good "passes" 'echo "shard \${SHARD:-}"; echo "5 passed, 0 failed, 1 skipped"'
    stage impossible "cannot run here" "cannot_run 'needs root'; echo continued"
    stage gate "leaves files out" "echo 'test files left to npm run test:all: 9'; echo '1 passed, 0 failed'"
    run_stages "$@"`;
  const stages = (...args: string[]) => run("bash", ["-c", STAGES, "stages", ...args]);

  it("runs and reports every stage after a failure", () => {
    const result = stages();
    expect(result).toMatchObject({ status: 1, lastLine: "8 passed, 4 failed, 1 skipped" });
    expect(result.stdout).toMatch(/^broken +FAILED .*\nlate +FAILED .*\nempty +FAILED .*\ngood +ok /m);
    expect(result.stdout).toContain("=== late: fails after its tests\n2 passed");
    expect(result.stdout).not.toContain("continued");
  });

  it("fails if a stage cannot run on this computer", () => {
    const result = stages("good", "impossible");
    expect(result.status).toBe(1);
    expect(result.stdout).toMatch(/^stage not run: needs root$[^]*^impossible +NOT RUN +0 +1 +0 /m);
  });

  it("ends with the number of files that are left to test:all", () => {
    expect(stages("gate", "good").stdout).toMatch(/\ntest files left to npm run test:all: 9\n6 passed, .*\n$/);
  });

  it("runs one shard of one stage", () => {
    const result = stages("good:2/3");
    expect(result).toMatchObject({ status: 0, lastLine: "5 passed, 0 failed, 1 skipped" });
    expect(result.stdout).toContain("shard 2/3");
  });

  it.each(["nosuch", "good late", "good:4/3", "good:"])("refuses %j before it runs anything", (name) => {
    expect(stages("good", name)).toMatchObject({ status: 2, stdout: "", stderr: expect.stringContaining(name) });
  });
});
