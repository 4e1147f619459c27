import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "a leader is partitioned with unreplicated entries, is replaced, and returns, sometimes as its successor is killed; once or repeatedly",
  async run(sim) {
    await sim.begin(sim.one([3, 3, 5]));
    // clients time out quickly and try another member: wrong responses are most likely right after an election
    sim.load.everyMs = 6;
    sim.load.timeoutMs = 200;
    for (let round = sim.some(1, 4); round > 0; round--) {
      const old = sim.leader ?? sim.any();
      // some of its last appends may reach one other member
      if (sim.chance(0.6)) sim.isolate(old);
      else sim.isolate(old, sim.follower());
      // the proposals that it accepts meanwhile make its log the longest
      if (sim.chance(0.3)) for (const host of sim.hosts) if (host !== old) sim.load.avoided.add(host);
      if (sim.chance(0.3)) old.syncMs = sim.some(2, 300);
      await sim.perhaps(() => sim.leader !== undefined && sim.leader !== old, 3500);
      await sim.pass(sim.some(0, 400));
      if (sim.chance(0.2)) old.restart();
      if (sim.chance(0.5)) sim.hosts.find((host) => host !== old && host.leads)?.restart();
      sim.heal();
      sim.load.avoided.clear();
      await sim.pass(sim.some(0, 1500));
    }
    Object.assign(sim.load, { everyMs: 25, timeoutMs: 4000 });
  },
};
