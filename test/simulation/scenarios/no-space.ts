import { AlarmType } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { MaintenanceClient } from "../clients/maintenance.ts";
import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "members with different quotas run out of space; the alarm is disarmed and raised again while they fail, restart and receive snapshots",
  async run(sim) {
    await sim.begin();
    const { load, operator, hosts } = sim;
    const maintenance = new MaintenanceClient(sim);
    load.everyMs = 10;
    for (const host of hosts) host.settings = { quotaBackendBytes: sim.one([0, 25_000, 33_000, 41_000]) };
    sim.any().settings = { quotaBackendBytes: 21_000 };
    for (let round = sim.some(3, 6); round > 0; round--) {
      const host = sim.any();
      host.stop(sim.one(["kill", "crash"]));
      await sim.pass(sim.some(0, 1200));
      host.start();
      await sim.perhaps(
        () => hosts.some(({ state }) => state !== undefined && state.alarms.list(AlarmType.NOSPACE).length > 0),
        1500,
      );
      await sim.pass(sim.some(0, 300));
      if (sim.chance(0.5)) for (const one of hosts) maintenance.defragment(one);
      if (sim.chance(0.7)) await operator.disarm();
    }
    await maintenance.done();
    for (const host of hosts) {
      host.settings = {};
      host.restart();
    }
    await operator.disarm();
  },
};
