import type { Scene } from "./scene.ts";

export const scene: Scene = {
  about:
    "a leader is cut off with entries that nobody else has, another one is elected, and the old one comes back, perhaps as the new one dies: once, or in turns",
  async play(stage) {
    await stage.begin(stage.one([3, 3, 5]));
    // clients give up soon and ask somebody else: right after an election is when answers go wrong
    stage.load.everyMs = 6;
    stage.load.patienceMs = 200;
    for (let round = stage.some(1, 4); round > 0; round--) {
      const old = stage.leader ?? stage.any();
      // some of its last appends may get through to one of the others
      if (stage.chance(0.6)) stage.isolate(old);
      else stage.isolate(old, stage.follower());
      // what it takes in the meantime makes its log the longest
      if (stage.chance(0.3)) for (const host of stage.hosts) if (host !== old) stage.load.avoided.add(host);
      if (stage.chance(0.3)) old.syncMs = stage.some(2, 300);
      await stage.perhaps(() => stage.leader !== undefined && stage.leader !== old, 3500);
      await stage.pass(stage.some(0, 400));
      if (stage.chance(0.2)) old.restart();
      if (stage.chance(0.5)) stage.hosts.find((host) => host !== old && host.leads)?.restart();
      stage.heal();
      stage.load.avoided.clear();
      await stage.pass(stage.some(0, 1500));
    }
    Object.assign(stage.load, { everyMs: 25, patienceMs: 4000 });
  },
};
