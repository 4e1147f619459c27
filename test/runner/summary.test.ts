/** A run must not pass without testing. These tests run Vitest, with our reporter, on a made-up project. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";

const project = join(import.meta.dirname, "../..");
const quoted = (path: string): string => JSON.stringify(join(project, path));

let root: string;
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), "quorum-lab-summary-"))));
afterEach(() => rmSync(root, { recursive: true }));

function run(files: Record<string, string>, strict: string, ...options: string[]) {
  const reporter = quoted("test/runner/summary.ts");
  const config = `export default { test: { name: "fast", globals: true, isolate: false, reporters: [${reporter}] } };`;
  for (const [name, text] of Object.entries({ ...files, "config.mjs": config })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  const args = [
    "node_modules/vitest/vitest.mjs",
    "run",
    "--root",
    root,
    "--config=config.mjs",
    "--configLoader=runner",
    ...options,
  ];
  const env = { ...process.env, STRICT_SKIPS: strict };
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: project, env, encoding: "utf8" });
  return { status, stdout, lastLine: stdout.trimEnd().split("\n").at(-1) };
}

const SKIPPING = {
  "a.test.js": `
    it("runs", () => {});
    describe.skipIf(true)("real etcd", () => it("answers", () => {}));
    it("gives up", (context) => context.skip());
    it.todo("is not written");`,
};

describe("a skipped test", () => {
  it("fails with STRICT_SKIPS=1, however it was skipped, unless both its file and its title are listed", () => {
    const result = run(
      {
        ...SKIPPING,
        "test/peers/real-etcd/fixes.test.ts": `it.skip("not applicable: a fix"); it.skip("a real fix");`,
        "test/peers/tls.test.ts": `it.skip("not applicable: a fix");`,
      },
      "1",
    );
    expect(result).toMatchObject({ status: 1, lastLine: "1 passed, 5 failed, 1 skipped" });
    expect(result.stdout).toContain("failed: a.test.js: real etcd answers\n    skipped, and STRICT_SKIPS=1 does not");
    expect(result.stdout).toContain("failed: test/peers/real-etcd/fixes.test.ts: a real fix\n");
    expect(result.stdout).toContain("failed: test/peers/tls.test.ts: not applicable: a fix\n");
  });

  it("is only listed without STRICT_SKIPS", () => {
    const result = run(SKIPPING, "");
    expect(result).toMatchObject({ status: 0, lastLine: "1 passed, 0 failed, 3 skipped" });
    expect(result.stdout).toContain("skipped: real etcd answers\n");
  });
});

describe("the summary", () => {
  it("names the failures outside tests too, and the slowest files", () => {
    const result = run(
      {
        "assertion.test.js": `it("adds", () => expect(1).toBe(2));`,
        "hook.test.js": `describe("a lab", () => { afterAll(() => { throw new Error("still open"); }); it("runs", () => {}); });`,
        "import.test.js": `throw new Error("not loaded");`,
      },
      "",
    );
    expect(result).toMatchObject({ status: 1, lastLine: "1 passed, 3 failed, 0 skipped" });
    expect(result.stdout).toContain("failed: assertion.test.js: adds\n    expected 1 to be 2");
    expect(result.stdout).toContain("failed: hook.test.js: outside its tests\n    still open");
    expect(result.stdout).toContain("failed: import.test.js: outside its tests\n    not loaded");
    expect(result.stdout).toMatch(/^ +\d+ s {2}hook\.test\.js$/m);
  });

  it("fails if a worker dies", () => {
    const result = run({ "a.test.js": `it("dies", () => process.kill(process.pid, "SIGKILL"));` }, "");
    expect(result.status).toBe(1);
    expect(result.stdout).toContain("failed: an error outside any test");
  });

  it("says how many files a run of some suites has left to the other commands", () => {
    const test = `it("runs", () => {});`;
    const files = { "a.test.js": test, "b.e2e.test.ts": test, "c.system.test.ts": test, "test/kube/d.test.ts": test };
    expect(run(files, "", "--project=fast", "a.test.js").stdout.trimEnd().split("\n").slice(-3)).toEqual([
      "test files left to .ci/run: 1",
      "test files left to npm run test:all: 2",
      "1 passed, 0 failed, 0 skipped",
    ]);
  });
});
