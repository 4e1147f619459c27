import { CompactionRequest } from "../../../core/base/proto/gen/etcdserverpb.ts";
import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about: "repeated compaction up to the current revision while watchers catch up on members that were offline",
  async run(sim) {
    await sim.begin();
    sim.load.everyMs = 10;
    for (let round = sim.some(4, 8); round > 0; round--) {
      const away = sim.any();
      if (sim.chance(0.5)) sim.isolate(away);
      else away.stop(sim.one(["kill", "crash"]));
      await sim.pass(sim.some(100, 1200));
      sim.heal();
      away.start();
      for (const host of sim.hosts) {
        const revision = sim.ledger.last - sim.some(0, 5);
        const physical = sim.chance(0.5);
        void host.member?.kv
          .compact(CompactionRequest.create({ revision, physical }), {
            signal: new AbortController().signal,
            token: undefined,
          })
          .catch(() => undefined);
        if (sim.chance(0.3)) void host.member?.maintenance.defragment().catch(() => undefined);
      }
      await sim.pass(sim.some(0, 600));
      if (sim.chance(0.3)) sim.any().restart();
    }
  },
};
