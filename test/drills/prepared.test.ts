/** Tests where the setup of a drill that is prepared in advance waits, with a real member. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { type Drill, DrillRun, StartGate } from "../../core/drills/index.ts";
import { spawnNodeMember } from "../../core/lab/index.ts";
import { withInstalledPrograms } from "../../core/userland/programs.ts";
import { QUORUM_LAB } from "../shell/quorum-lab.ts";
import { library } from "./verify-solution.ts";

const PATIENCE = { timeout: 120_000 };

async function prepareUntilGate(changes: Partial<Drill>) {
  const directory = mkdtempSync(join(tmpdir(), "quorum-prepared-"));
  const [gate, interrupt, steps] = [new StartGate(), new AbortController(), [] as string[]];
  const wait = vi.spyOn(gate, "wait");
  const prepared = DrillRun.prepare(
    {
      library: {
        needs: (name) => library.needs(name),
        read: (...args) => ({ ...library.read(...args), setup: "drill writes 2", writes: 50, ...changes }),
      },
      ...{ name: "scheduled-backup", seed: 1, version: "0", directory, gate, clock: nodeClock },
      ...{ spawnMember: spawnNodeMember, etcdProgram: join(dirname(QUORUM_LAB), "etcd") },
      programs: withInstalledPrograms(),
      onStep: (step) => steps.push(step),
    },
    interrupt.signal,
  );
  onTestFinished(async () => {
    interrupt.abort();
    await (await prepared.catch(() => undefined))?.close();
    rmSync(directory, { recursive: true });
  });
  await expect.poll(() => wait, PATIENCE).toHaveBeenCalled();
  return { prepared, gate, interrupt, steps };
}

describe.skipIf(!existsSync(QUORUM_LAB))("a drill that is prepared in advance (npm run build)", PATIENCE, () => {
  it.each([
    [{ stable: false, before: "true" }, ["hosts"]],
    [{ stable: false }, ["hosts", "members"]],
    [{ stable: true, before: "true" }, ["hosts", "before", "members", "workload", "scene"]],
  ])("with %j waits after %j, and can be discarded there", async (changes, done) => {
    const { prepared, interrupt, steps } = await prepareUntilGate(changes);
    interrupt.abort();
    await expect(prepared).rejects.toThrow("it was interrupted");
    expect(steps).toEqual(done);
  });

  it("neither writes nor counts time while it waits", async () => {
    const { prepared, gate } = await prepareUntilGate({ stable: true });
    const heldAt = nodeClock.now();
    await sleep(300);
    const openedAt = nodeClock.now();
    gate.open();
    const run = await prepared;
    await run.awaitWrites(2, new AbortController().signal);
    expect(run.ledger.acknowledged().filter(({ startedAt }) => startedAt > heldAt && startedAt < openedAt)).toEqual([]);
    expect(run.startedAt).toBeGreaterThanOrEqual(openedAt);
  });
});
