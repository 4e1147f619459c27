import { setThreshold } from "../world/thresholds.ts";
import { scenario as choresAtOnce } from "./chores-at-once.ts";
import { scenario as compactionAndWatches } from "./compaction-and-watches.ts";
import { scenario as deathAtACall } from "./death-at-a-call.ts";
import { scenario as powerCut } from "./power-cut.ts";
import type { Scenario } from "./scene.ts";
import { scenario as snapshotUnderLoad } from "./snapshot-under-load.ts";

export const scenario: Scenario = {
  about:
    "another scenario in which reading or deleting a few keys takes many event loop turns, as it does for a million keys",
  async play(stage) {
    stage.load.prefixes = 0.5;
    stage.world.turnMs = stage.one([0.5, 1]);
    Object.assign(stage.world.settings, { backendBatchIntervalMs: stage.one([5, 20]) });
    setThreshold("mvcc/unread-records.ts", "RECORDS_PER_TURN", 1);
    setThreshold("mvcc/write-transaction.ts", "DELETES_PER_TURN", 1);
    await stage.one([choresAtOnce, compactionAndWatches, deathAtACall, powerCut, snapshotUnderLoad]).play(stage);
  },
};
