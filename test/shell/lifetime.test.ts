/** Checks that no member outlives its lab process, and that failures inside a lab do not terminate it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { alive, missing, needs, start } from "./quorum-lab.ts";

const TIMEOUT = 90_000;
/** Causes an error for each line. A busy process reads several lines at once. */
const FAULTS_ON_INPUT = `
const faults = { thrown() { throw new Error("thrown"); }, rejected() { Promise.reject(new Error("rejected")); } };
process.stdin.on("data", (lines) => String(lines).match(/\\w+/g).forEach((word) => setImmediate(faults[word]))).unref();`;
const directories: string[] = [];
afterEach(() => {
  for (const directory of directories.splice(0)) rmSync(directory, { recursive: true, force: true });
});

/** Starts a lab whose script blocks, and returns it with the PIDs of its members. */
async function waiting() {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-life-"));
  directories.push(directory);
  const lab = start([
    "sh",
    "--lab",
    directory,
    "-c",
    "for h in m1 m2 m3; do ssh $h pgrep etcd; done; echo waiting; etcdctl watch a; echo never",
  ]);
  await expect.poll(() => lab.text.out, { timeout: TIMEOUT }).toContain("waiting\n");
  const pids = lab.text.out.trim().split("\n").slice(0, 3).map(Number);
  expect(pids.every(alive)).toBe(true);
  return { ...lab, pids };
}

describe.skipIf(missing.length > 0)(`the lab process${needs}`, () => {
  it(
    "stops the running command, the script and every member on Ctrl-C, and exits with 130",
    { timeout: TIMEOUT },
    async () => {
      const { child, finished, pids } = await waiting();
      child.kill("SIGINT");
      const { code, out } = await finished;
      expect(code).toBe(130);
      expect(out).not.toContain("never");
      expect(pids.filter(alive)).toEqual([]);
    },
  );
  it("survives a program that runs out of memory, which is killed", { timeout: TIMEOUT }, async () => {
    const script = `awk 'BEGIN { while (1) a[i++] = toupper(sprintf("%300sx", i)) }' | sort\necho $?\netcdctl put a 1`;
    const { finished } = start(["sh", "--members", "1", "-c", script], { nodeFlags: ["--max-old-space-size=400"] });
    expect(await finished).toEqual({ code: 0, out: "137\nOK\n", err: "Killed (out of memory)\n" });
  });
  it(
    "survives internal errors while serving the UI, logs each once, and reports them in its exit code",
    { timeout: TIMEOUT },
    async () => {
      const directory = mkdtempSync(join(tmpdir(), "quorum-lab-life-"));
      directories.push(directory);
      const faults = join(directory, "faults.cjs");
      writeFileSync(faults, FAULTS_ON_INPUT);
      const { child, text, finished } = start(
        [
          "--lab",
          join(directory, "lab"),
          "--labs",
          join(directory, "labs"),
          "--members",
          "1",
          "--port",
          "0",
          "--no-open",
        ],
        { nodeFlags: ["--require", faults] },
      );
      try {
        await expect.poll(() => text.out, { timeout: TIMEOUT }).toMatch(/^m1\t/m);
        for (const word of ["thrown", "thrown", "rejected"]) {
          child.stdin.write(`${word}\n`);
          await expect.poll(() => text.err, { timeout: TIMEOUT }).toContain(`Error: ${word}`);
          const health = `${/^m1\t(.*)/m.exec(text.out)![1]!}/health`;
          await expect
            .poll(async () => (await fetch(health)).json(), { timeout: TIMEOUT })
            .toMatchObject({ health: "true" });
        }
      } finally {
        child.kill("SIGTERM");
      }
      const { code, err } = await finished;
      expect([code, err.match(/quorum-lab: internal error/g)?.length]).toEqual([1, 2]);
    },
  );
  it("leaves no member running after kill -9", { timeout: TIMEOUT }, async () => {
    const { child, finished, pids } = await waiting();
    child.kill("SIGKILL");
    await finished;
    await expect.poll(() => pids.filter(alive), { timeout: 15_000 }).toEqual([]);
  });
});
