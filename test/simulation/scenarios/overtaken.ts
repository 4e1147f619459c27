import { CompactionRequest } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { MaintenanceClient } from "../clients/maintenance.ts";
import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "a follower is partitioned during a slow compaction that a client waits for, and receives the leader's snapshot before it finishes",
  async run(sim) {
    Object.assign(sim.world.settings, {
      compactionBatchLimit: 1,
      compactionSleepMs: sim.one([100, 200]),
      ...(sim.chance(0.5) && { corruptCheckMs: sim.some(50, 500), compactHashCheckMs: sim.some(50, 500) }),
    });
    await sim.begin();
    const maintenance = new MaintenanceClient(sim);
    await sim.pass(sim.some(600, 1200));
    const slow = sim.follower();
    slow.syncMs = sim.one([2, 20]);
    maintenance.compact(slow, CompactionRequest.create({ revision: sim.ledger.last - sim.some(0, 5), physical: true }));
    await sim.pass(sim.some(20, 100));
    sim.isolate(slow);
    sim.load.avoided.add(slow);
    // messages sent before its connections time out would still arrive
    sim.quiet();
    await sim.pass(6000);
    sim.busy();
    await sim.pass(sim.some(700, 1200));
    sim.quiet();
    sim.heal();
    await maintenance.done();
    if (sim.chance(0.5)) slow.stop(sim.one(["kill", "crash"]));
    sim.busy();
  },
};
