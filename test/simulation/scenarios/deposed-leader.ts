import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "a leader is partitioned with unreplicated entries, is replaced, and returns, sometimes as its successor is killed; once or repeatedly",
  async play(stage) {
    await stage.begin(stage.one([3, 3, 5]));
    // clients time out quickly and try another member: wrong responses are most likely right after an election
    stage.load.everyMs = 6;
    stage.load.timeoutMs = 200;
    for (let round = stage.some(1, 4); round > 0; round--) {
      const old = stage.leader ?? stage.any();
      // some of its last appends may reach one other member
      if (stage.chance(0.6)) stage.isolate(old);
      else stage.isolate(old, stage.follower());
      // the proposals that it accepts meanwhile make its log the longest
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
    Object.assign(stage.load, { everyMs: 25, timeoutMs: 4000 });
  },
};
