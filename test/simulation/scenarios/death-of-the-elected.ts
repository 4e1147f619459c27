import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "a new leader loses power right after its election, with some or all of its voters; terms and votes must be durable",
  async run(sim) {
    await sim.begin(sim.one([3, 3, 5]));
    sim.load.everyMs = 100;
    for (let round = sim.some(2, 6); round > 0; round--) {
      const old = sim.leader;
      old?.stop("kill");
      await sim.perhaps(() => sim.leader !== undefined, 10_000);
      await sim.pass(sim.one([0, 0, 1, 4, 20]));
      const all = sim.chance(0.5);
      for (const host of sim.hosts) if (all || host.leads || sim.chance(0.5)) host.stop("crash");
      for (const host of [...sim.hosts].sort(() => sim.world.random.float() - 0.5)) {
        host.start();
        await sim.pass(sim.some(0, 40));
      }
      await sim.pass(sim.some(0, 2500));
    }
  },
};
