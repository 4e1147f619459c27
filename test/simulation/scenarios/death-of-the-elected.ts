import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "a new leader loses power right after its election, with some or all of its voters; terms and votes must be durable",
  async play(stage) {
    await stage.begin(stage.one([3, 3, 5]));
    stage.load.everyMs = 100;
    for (let round = stage.some(2, 6); round > 0; round--) {
      const old = stage.leader;
      old?.stop("kill");
      await stage.perhaps(() => stage.leader !== undefined, 10_000);
      await stage.pass(stage.one([0, 0, 1, 4, 20]));
      const all = stage.chance(0.5);
      for (const host of stage.hosts) if (all || host.leads || stage.chance(0.5)) host.stop("crash");
      for (const host of [...stage.hosts].sort(() => stage.world.random.float() - 0.5)) {
        host.start();
        await stage.pass(stage.some(0, 40));
      }
      await stage.pass(stage.some(0, 2500));
    }
  },
};
