import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "all members fail under load; one continues with --force-new-cluster, fails again, restarts with or without the flag, and gets a new peer",
  async play(stage) {
    await stage.begin(stage.one([3, 3, 5]), { snapshotCount: stage.one([5, 50, 1000]) });
    const { world, operator } = stage;
    const survivor = stage.any();
    survivor.syncMs = stage.one([2, 30]);
    await stage.pass(stage.some(50, 1200));
    if (stage.chance(0.3)) {
      stage.isolate(survivor);
      await stage.pass(stage.some(0, 500));
    }
    await stage.forceNewCluster(survivor, stage.some(0, 2));
    for (const forceNewCluster of [stage.chance(0.5), false]) {
      await stage.pass(stage.some(0, 400));
      // with the flag, a power loss may lose the last writes: entries not known to be committed are dropped
      if (forceNewCluster) await stage.shutDownToForce(survivor);
      else survivor.stop(stage.one(["kill", "crash"]));
      survivor.settings = { ...survivor.settings, forceNewCluster };
      survivor.start();
      await stage.until(`${survivor.name} leads again`, () => survivor.leads, 15_000);
    }
    const second = world.addHost("m9");
    await operator.add(second, stage.chance(0.5));
    await operator.join(second);
  },
};
