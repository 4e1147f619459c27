/** Smoke test of the benchmark, which no other test runs. */
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";

it("the benchmark loads with all that it imports, and names its parts", { timeout: 120_000 }, () => {
  const { status, stderr } = spawnSync(
    process.execPath,
    ["tools/run-ts.mjs", "test/bench/bench.ts", "--only", "none"],
    { encoding: "utf8" },
  );
  expect(stderr).toContain(
    "--only takes some of single, three, starts, cold, failovers, snapshots, growth, backups, commands, shell, drills, window, idle, clicks, long-runs",
  );
  expect(status).toBe(1);
});
