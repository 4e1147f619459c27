import { CompactionRequest } from "../../../core/base/proto/gen/etcdserverpb.ts";
import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about: "repeated compaction up to the current revision while watchers catch up on members that were offline",
  async play(stage) {
    await stage.begin();
    stage.load.everyMs = 10;
    for (let round = stage.some(4, 8); round > 0; round--) {
      const away = stage.any();
      if (stage.chance(0.5)) stage.isolate(away);
      else away.stop(stage.one(["kill", "crash"]));
      await stage.pass(stage.some(100, 1200));
      stage.heal();
      away.start();
      for (const host of stage.hosts) {
        const revision = stage.ledger.last - stage.some(0, 5);
        const physical = stage.chance(0.5);
        void host.member?.kv
          .compact(CompactionRequest.create({ revision, physical }), {
            signal: new AbortController().signal,
            token: undefined,
          })
          .catch(() => undefined);
        if (stage.chance(0.3)) void host.member?.maintenance.defragment().catch(() => undefined);
      }
      await stage.pass(stage.some(0, 600));
      if (stage.chance(0.3)) stage.any().restart();
    }
  },
};
