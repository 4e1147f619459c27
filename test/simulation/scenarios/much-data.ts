import { scenario as choresAtOnce } from "./chores-at-once.ts";
import { scenario as compactionAndWatches } from "./compaction-and-watches.ts";
import { scenario as deathAtACall } from "./death-at-a-call.ts";
import { scenario as restore } from "./restore.ts";
import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "another scenario with over a thousand keys and some large values, so that compaction, hashing and watch catch-up take several turns",
  async run(sim) {
    sim.load.bulk = 0.12;
    await sim.one([choresAtOnce, compactionAndWatches, deathAtACall, restore]).run(sim);
  },
};
