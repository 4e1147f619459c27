import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about: "a member is killed between a write and its fsync, restarts with the unsynced data, and then loses power",
  async run(sim) {
    await sim.begin();
    for (let round = sim.some(3, 6); round > 0; round--) {
      await sim.pass(sim.some(100, 400));
      const host = sim.any();
      const path = sim.one(["/snap/db", ".wal"]);
      host.dieAt({ operation: "fdatasync", path, count: sim.some(1, 2), when: "before", how: "kill" });
      await sim.perhaps(() => !host.up, 1000);
      // a later WAL write would sync the earlier data
      if (path === ".wal") sim.quiet();
      host.start();
      host.dieAt({ operation: "fdatasync", path, count: sim.some(1, 3), when: "before", how: "crash" });
      if (!(await sim.perhaps(() => !host.up, sim.some(100, 1500)))) host.stop("crash");
      host.recover();
      for (const one of sim.hosts) one.start();
      if (path === ".wal") sim.busy();
    }
  },
};
