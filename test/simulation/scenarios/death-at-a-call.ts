import type { Scenario } from "./scenario.ts";

const operations = ["write", "fdatasync", "fsync", "rename", "truncate", "allocate", "unlink", "open", "lock"];
const paths = ["", "", "/wal/", ".wal", ".tmp", "/snap/", "/snap/db", ".snap"];

export const scenario: Scenario = {
  about: "members are killed or lose power before or after a chosen disk call, including during recovery",
  async run(sim) {
    await sim.begin(sim.one([1, 3, 3]));
    sim.load.everyMs = 12;
    for (let round = sim.some(4, 10); round > 0; round--) {
      const host = sim.any();
      const how = sim.one(["kill", "crash"] as const);
      host.dieAt({
        operation: sim.one(operations),
        path: sim.one(paths),
        count: sim.one([1, 1, 2, 3, 5, 20]),
        when: sim.one(["before", "after"]),
        how,
      });
      if (sim.chance(0.5)) host.restart();
      if (sim.chance(0.2)) void host.member?.maintenance.defragment().catch(() => undefined);
      await sim.perhaps(() => !host.up, sim.some(200, 1500));
      for (const one of sim.hosts) if (!one.up && (one !== host || sim.chance(0.8))) one.start();
    }
  },
};
