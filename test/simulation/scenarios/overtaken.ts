import { CompactionRequest } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { MaintenanceClient } from "../clients/maintenance.ts";
import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "a follower is partitioned during a slow compaction that a client waits for, and receives the leader's snapshot before it finishes",
  async play(stage) {
    Object.assign(stage.world.settings, {
      compactionBatchLimit: 1,
      compactionSleepMs: stage.one([100, 200]),
      ...(stage.chance(0.5) && { corruptCheckMs: stage.some(50, 500), compactHashCheckMs: stage.some(50, 500) }),
    });
    await stage.begin();
    const chores = new MaintenanceClient(stage);
    await stage.pass(stage.some(600, 1200));
    const slow = stage.follower();
    slow.syncMs = stage.one([2, 20]);
    chores.compact(slow, CompactionRequest.create({ revision: stage.ledger.last - stage.some(0, 5), physical: true }));
    await stage.pass(stage.some(20, 100));
    stage.isolate(slow);
    stage.load.avoided.add(slow);
    // messages sent before its connections time out would still arrive
    stage.quiet();
    await stage.pass(6000);
    stage.busy();
    await stage.pass(stage.some(700, 1200));
    stage.quiet();
    stage.heal();
    await chores.done();
    if (stage.chance(0.5)) slow.stop(stage.one(["kill", "crash"]));
    stage.busy();
  },
};
