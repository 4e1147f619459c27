import { CompactionRequest } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { MaintenanceClient } from "../clients/maintenance.ts";
import type { Simulation } from "../simulation.ts";
import type { Host } from "../world/host.ts";
import type { Scenario } from "./scene.ts";

const operations = ["open", "read", "write", "allocate", "truncate", "rename", "unlink", "readdir", "lock", "close"];

function slowDown(stage: Simulation, host: Host): void {
  host.syncMs = stage.one([2, 10, 40]);
  host.latency = Object.fromEntries(operations.map((operation) => [operation, stage.one([0, 0, 0, 5, 30, 100])]));
}

export const scenario: Scenario = {
  about:
    "defragmentation, compaction, hashing, backup, leadership transfer and shutdown on members with slow disks while they send or receive a snapshot",
  async play(stage) {
    await stage.begin();
    const { world } = stage;
    const chores = new MaintenanceClient(stage);
    for (let round = stage.some(2, 3); round > 0; round--) {
      const away = stage.follower();
      away.stop(stage.one(["kill", "crash"]));
      await stage.pass(stage.some(500, 1200));
      const slow = stage.chance(0.7) ? away : (stage.leader ?? away);
      slowDown(stage, slow);
      away.start();
      await stage.perhaps(() => away.member !== undefined, 10_000);
      if (stage.chance(0.5)) await stage.perhaps(() => world.noted(away, "received and saved database snapshot"), 3000);
      for (let step = stage.some(2, 8); step > 0; step--) {
        const host = stage.chance(0.8) ? slow : stage.any();
        const compaction = CompactionRequest.create({
          revision: stage.ledger.last - stage.some(0, 20),
          physical: stage.chance(0.5),
        });
        stage.one([
          () => chores.defragment(host),
          () => chores.defragment(host),
          () => chores.compact(host, compaction),
          () => chores.hash(host),
          () => chores.moveLeader(stage.leader ?? host, host),
          () => chores.backUp(host, stage.one([0, 50, 400])),
        ])();
        await stage.pass(stage.some(0, 200));
      }
      await stage.pass(stage.one([0, 200, 1000]));
      const end = stage.one(["kill", "crash", "SIGTERM", "none"] as const);
      if (end === "SIGTERM") chores.shutDown(slow);
      else if (end !== "none") slow.stop(end);
      await chores.done();
      slow.recover();
      slow.start();
      await stage.pass(stage.some(100, 600));
    }
  },
};
