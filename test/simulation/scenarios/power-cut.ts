import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "all hosts lose power at almost the same time and restart in any order; acknowledged writes must be on a quorum of disks",
  async run(sim) {
    await sim.begin(sim.one([1, 3, 3, 5]));
    for (const host of sim.hosts) host.syncMs = sim.some(1, 60);
    for (let round = sim.some(1, 3); round > 0; round--) {
      await sim.pass(sim.some(300, 2500));
      for (const host of sim.hosts) {
        host.stop("crash");
        if (sim.chance(0.5)) await sim.pass(sim.some(0, 30));
      }
      for (const host of sim.hosts) {
        await sim.pass(sim.some(0, 300));
        host.start();
      }
    }
  },
};
