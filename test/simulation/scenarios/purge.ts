import { ETCD_RELEASES } from "../../../core/base/platform/etcd-versions.ts";
import type { Scenario } from "./scenario.ts";

/** measured from a member's start; in other scenarios few processes live this long */
const PURGE_AT_MS = 30_000;

export const scenario: Scenario = {
  about:
    "old WAL and snapshot files are purged while a member with a slow disk saves or receives a snapshot, and then members fail",
  async run(sim) {
    // 3.6 needs the file of its last snapshot; 3.7 does not
    await sim.begin(3, {
      version: ETCD_RELEASES[sim.one(["3.6", "3.7"] as const)],
      maxWals: sim.some(1, 2),
      maxSnapshots: sim.one([1, 1, 2]),
    });
    const { timeline } = sim.world;
    const slow = sim.follower();
    const until = (ms: number): Promise<void> => sim.pass(Math.max(0, ms - timeline.now));
    sim.load.everyMs = 10;
    await sim.pass(sim.some(500, 1500));
    if (sim.chance(0.6)) {
      sim.isolate(slow);
      sim.load.avoided.add(slow);
    }
    await sim.pass(1000);
    sim.quiet();
    await until(PURGE_AT_MS - sim.some(0, 900));
    slow.syncMs = sim.one([2, 40, 150]);
    slow.latency = { readdir: sim.one([0, 50]), unlink: sim.one([0, 50]), rename: sim.one([0, 100]) };
    sim.heal();
    if (sim.chance(0.7)) sim.busy();
    await until(PURGE_AT_MS + sim.some(10, 600));
    for (const host of sim.hosts) if (host === slow || sim.chance(0.3)) host.stop(sim.one(["kill", "crash"]));
    sim.busy();
  },
};
