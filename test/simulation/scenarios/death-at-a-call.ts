import type { Scenario } from "./scene.ts";

const operations = ["write", "fdatasync", "fsync", "rename", "truncate", "allocate", "unlink", "open", "lock"];
const paths = ["", "", "/wal/", ".wal", ".tmp", "/snap/", "/snap/db", ".snap"];

export const scenario: Scenario = {
  about: "members are killed or lose power before or after a chosen disk call, including during recovery",
  async play(stage) {
    await stage.begin(stage.one([1, 3, 3]));
    stage.load.everyMs = 12;
    for (let round = stage.some(4, 10); round > 0; round--) {
      const host = stage.any();
      const how = stage.one(["kill", "crash"] as const);
      host.dieAt({
        operation: stage.one(operations),
        path: stage.one(paths),
        count: stage.one([1, 1, 2, 3, 5, 20]),
        when: stage.one(["before", "after"]),
        how,
      });
      if (stage.chance(0.5)) host.restart();
      if (stage.chance(0.2)) void host.member?.maintenance.defragment().catch(() => undefined);
      await stage.perhaps(() => !host.up, stage.some(200, 1500));
      for (const one of stage.hosts) if (!one.up && (one !== host || stage.chance(0.8))) one.start();
    }
  },
};
