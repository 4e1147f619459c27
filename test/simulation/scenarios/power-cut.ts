import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "all hosts lose power at almost the same time and restart in any order; acknowledged writes must be on a quorum of disks",
  async play(stage) {
    await stage.begin(stage.one([1, 3, 3, 5]));
    for (const host of stage.hosts) host.syncMs = stage.some(1, 60);
    for (let round = stage.some(1, 3); round > 0; round--) {
      await stage.pass(stage.some(300, 2500));
      for (const host of stage.hosts) {
        host.stop("crash");
        if (stage.chance(0.5)) await stage.pass(stage.some(0, 30));
      }
      for (const host of stage.hosts) {
        await stage.pass(stage.some(0, 300));
        host.start();
      }
    }
  },
};
