import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "all members fail under load; one continues with --force-new-cluster, fails again, restarts with or without the flag, and gets a new peer",
  async run(sim) {
    await sim.begin(sim.one([3, 3, 5]), { snapshotCount: sim.one([5, 50, 1000]) });
    const { world, operator } = sim;
    const survivor = sim.any();
    survivor.syncMs = sim.one([2, 30]);
    await sim.pass(sim.some(50, 1200));
    if (sim.chance(0.3)) {
      sim.isolate(survivor);
      await sim.pass(sim.some(0, 500));
    }
    await sim.forceNewCluster(survivor, sim.some(0, 2));
    for (const forceNewCluster of [sim.chance(0.5), false]) {
      await sim.pass(sim.some(0, 400));
      // with the flag, a power loss may lose the last writes: entries not known to be committed are dropped
      if (forceNewCluster) await sim.shutDownToForce(survivor);
      else survivor.stop(sim.one(["kill", "crash"]));
      survivor.settings = { ...survivor.settings, forceNewCluster };
      survivor.start();
      await sim.until(`${survivor.name} leads again`, () => survivor.leads, 15_000);
    }
    const second = world.addHost("m9");
    await operator.add(second, sim.chance(0.5));
    await operator.join(second);
  },
};
