import { setThreshold } from "../world/thresholds.ts";
import { scenario as choresAtOnce } from "./chores-at-once.ts";
import { scenario as compactionAndWatches } from "./compaction-and-watches.ts";
import { scenario as deathAtACall } from "./death-at-a-call.ts";
import { scenario as powerCut } from "./power-cut.ts";
import type { Scenario } from "./scenario.ts";
import { scenario as snapshotUnderLoad } from "./snapshot-under-load.ts";

export const scenario: Scenario = {
  about:
    "another scenario in which reading or deleting a few keys takes many event loop turns, as it does for a million keys",
  async run(sim) {
    sim.load.prefixes = 0.5;
    sim.world.turnMs = sim.one([0.5, 1]);
    Object.assign(sim.world.settings, { backendBatchIntervalMs: sim.one([5, 20]) });
    setThreshold("mvcc/unread-records.ts", "RECORDS_PER_TURN", 1);
    setThreshold("mvcc/write-transaction.ts", "DELETES_PER_TURN", 1);
    await sim.one([choresAtOnce, compactionAndWatches, deathAtACall, powerCut, snapshotUnderLoad]).run(sim);
  },
};
