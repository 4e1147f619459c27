import { CompactionRequest } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { MaintenanceClient } from "../clients/maintenance.ts";
import type { Simulation } from "../simulation.ts";
import type { Host } from "../world/host.ts";
import type { Scenario } from "./scenario.ts";

const operations = ["open", "read", "write", "allocate", "truncate", "rename", "unlink", "readdir", "lock", "close"];

function slowDown(sim: Simulation, host: Host): void {
  host.syncMs = sim.one([2, 10, 40]);
  host.latency = Object.fromEntries(operations.map((operation) => [operation, sim.one([0, 0, 0, 5, 30, 100])]));
}

export const scenario: Scenario = {
  about:
    "defragmentation, compaction, hashing, backup, leadership transfer and shutdown on members with slow disks while they send or receive a snapshot",
  async run(sim) {
    await sim.begin();
    const { world } = sim;
    const maintenance = new MaintenanceClient(sim);
    for (let round = sim.some(2, 3); round > 0; round--) {
      const away = sim.follower();
      away.stop(sim.one(["kill", "crash"]));
      await sim.pass(sim.some(500, 1200));
      const slow = sim.chance(0.7) ? away : (sim.leader ?? away);
      slowDown(sim, slow);
      away.start();
      await sim.perhaps(() => away.member !== undefined, 10_000);
      if (sim.chance(0.5)) await sim.perhaps(() => world.noted(away, "received and saved database snapshot"), 3000);
      for (let step = sim.some(2, 8); step > 0; step--) {
        const host = sim.chance(0.8) ? slow : sim.any();
        const compaction = CompactionRequest.create({
          revision: sim.ledger.last - sim.some(0, 20),
          physical: sim.chance(0.5),
        });
        sim.one([
          () => maintenance.defragment(host),
          () => maintenance.defragment(host),
          () => maintenance.compact(host, compaction),
          () => maintenance.hash(host),
          () => maintenance.moveLeader(sim.leader ?? host, host),
          () => maintenance.backUp(host, sim.one([0, 50, 400])),
        ])();
        await sim.pass(sim.some(0, 200));
      }
      await sim.pass(sim.one([0, 200, 1000]));
      const end = sim.one(["kill", "crash", "SIGTERM", "none"] as const);
      if (end === "SIGTERM") maintenance.shutDown(slow);
      else if (end !== "none") slow.stop(end);
      await maintenance.done();
      slow.recover();
      slow.start();
      await sim.pass(sim.some(100, 600));
    }
  },
};
