import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "clients lose and regain permissions while they write, and members fail, restart or receive snapshots; all members must authorize alike",
  async play(stage) {
    await stage.begin();
    await stage.operator.secure(stage.users);
    for (let round = stage.some(2, 6); round > 0; round--) {
      const host = stage.any();
      if (stage.chance(0.3)) stage.isolate(host);
      else
        host.dieAt({
          operation: stage.one(["fdatasync", "write"]),
          path: "",
          count: stage.some(1, 12),
          when: stage.one(["before", "after"]),
          how: stage.one(["kill", "crash"]),
        });
      for (let changes = stage.some(1, 6); changes > 0; changes--) {
        await stage.operator.allow(stage.one(stage.users), stage.chance(0.5));
        await stage.pass(stage.some(0, 300));
      }
      stage.heal();
      host.recover();
      for (const one of stage.hosts) one.start();
    }
    for (const user of stage.users) await stage.operator.allow(user, true);
  },
};
