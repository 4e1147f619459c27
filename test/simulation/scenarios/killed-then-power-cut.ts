import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about: "a member is killed between a write and its fsync, restarts with the unsynced data, and then loses power",
  async play(stage) {
    await stage.begin();
    for (let round = stage.some(3, 6); round > 0; round--) {
      await stage.pass(stage.some(100, 400));
      const host = stage.any();
      const path = stage.one(["/snap/db", ".wal"]);
      host.dieAt({ operation: "fdatasync", path, count: stage.some(1, 2), when: "before", how: "kill" });
      await stage.perhaps(() => !host.up, 1000);
      // a later WAL write would sync the earlier data
      if (path === ".wal") stage.quiet();
      host.start();
      host.dieAt({ operation: "fdatasync", path, count: stage.some(1, 3), when: "before", how: "crash" });
      if (!(await stage.perhaps(() => !host.up, stage.some(100, 1500)))) host.stop("crash");
      host.recover();
      for (const one of stage.hosts) one.start();
      if (path === ".wal") stage.busy();
    }
  },
};
