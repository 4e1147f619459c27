import { AlarmType } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { MaintenanceClient } from "../clients/maintenance.ts";
import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "members with different quotas run out of space; the alarm is disarmed and raised again while they fail, restart and receive snapshots",
  async play(stage) {
    await stage.begin();
    const { load, operator, hosts } = stage;
    const chores = new MaintenanceClient(stage);
    load.everyMs = 10;
    for (const host of hosts) host.settings = { quotaBackendBytes: stage.one([0, 25_000, 33_000, 41_000]) };
    stage.any().settings = { quotaBackendBytes: 21_000 };
    for (let round = stage.some(3, 6); round > 0; round--) {
      const host = stage.any();
      host.stop(stage.one(["kill", "crash"]));
      await stage.pass(stage.some(0, 1200));
      host.start();
      await stage.perhaps(
        () => hosts.some(({ state }) => state !== undefined && state.alarms.list(AlarmType.NOSPACE).length > 0),
        1500,
      );
      await stage.pass(stage.some(0, 300));
      if (stage.chance(0.5)) for (const one of hosts) chores.defragment(one);
      if (stage.chance(0.7)) await operator.disarm();
    }
    await chores.done();
    for (const host of hosts) {
      host.settings = {};
      host.restart();
    }
    await operator.disarm();
  },
};
