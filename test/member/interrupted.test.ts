/**
 * A lab keeps running after its process is suspended, as when a laptop sleeps, and reopens immediately after the
 * process is killed.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { missing, needs, sh, start } from "../shell/quorum-lab.ts";

/** Longer than the election timeout. */
const ASLEEP_MS = 2500;

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "quorum-interrupted-"));
});
afterEach(() => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));

it.skipIf(missing.length > 0 || process.platform !== "linux")(
  `a suspended lab resumes, and a killed lab keeps all acknowledged writes${needs}`,
  async () => {
    const lab = join(directory, "lab");
    const { child, text, finished } = start([
      "sh",
      "--lab",
      lab,
      "--members",
      "3",
      "-c",
      "for i in $(seq 1 9999); do etcdctl put k$i v > /dev/null && echo written; done",
    ]);
    const pid = child.pid!;
    const written = (): number => text.out.match(/written/g)?.length ?? 0;
    try {
      await expect.poll(written, { timeout: 60_000 }).toBeGreaterThan(5);
      const members = readFileSync(`/proc/${pid}/task/${pid}/children`, "latin1").trim().split(" ").map(Number);
      expect(members).toHaveLength(3);
      for (const one of [pid, ...members]) process.kill(one, "SIGSTOP");
      const before = written();
      await new Promise((resolve) => setTimeout(resolve, ASLEEP_MS));
      for (const one of [pid, ...members]) process.kill(one, "SIGCONT");
      await expect.poll(written, { timeout: 60_000 }).toBeGreaterThan(before + 10);
    } finally {
      child.kill("SIGKILL");
    }
    await finished;
    const { code, out, err } = await sh("etcdctl get k --prefix --keys-only | grep -c k", "--lab", lab);
    expect(code, err).toBe(0);
    // the last write may have been committed but not acknowledged
    expect([written(), written() + 1]).toContain(Number(out));
  },
);
