import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "clients lose and regain permissions while they write, and members fail, restart or receive snapshots; all members must authorize alike",
  async run(sim) {
    await sim.begin();
    await sim.operator.secure(sim.users);
    for (let round = sim.some(2, 6); round > 0; round--) {
      const host = sim.any();
      if (sim.chance(0.3)) sim.isolate(host);
      else
        host.dieAt({
          operation: sim.one(["fdatasync", "write"]),
          path: "",
          count: sim.some(1, 12),
          when: sim.one(["before", "after"]),
          how: sim.one(["kill", "crash"]),
        });
      for (let changes = sim.some(1, 6); changes > 0; changes--) {
        await sim.operator.allow(sim.one(sim.users), sim.chance(0.5));
        await sim.pass(sim.some(0, 300));
      }
      sim.heal();
      host.recover();
      for (const one of sim.hosts) one.start();
    }
    for (const user of sim.users) await sim.operator.allow(user, true);
  },
};
