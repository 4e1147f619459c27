import { setThreshold } from "../world/thresholds.ts";
import { scene as choresAtOnce } from "./chores-at-once.ts";
import { scene as compactionAndWatches } from "./compaction-and-watches.ts";
import { scene as deathAtACall } from "./death-at-a-call.ts";
import { scene as powerCut } from "./power-cut.ts";
import type { Scene } from "./scene.ts";
import { scene as snapshotUnderLoad } from "./snapshot-under-load.ts";

export const scene: Scene = {
  about: "another scene in which a range or a deletion of a few keys takes many turns, as one of a million does",
  async play(stage) {
    stage.load.prefixes = 0.5;
    stage.world.turnMs = stage.one([0.5, 1]);
    Object.assign(stage.world.settings, { backendBatchIntervalMs: stage.one([5, 20]) });
    setThreshold("mvcc/unread-records.ts", "RECORDS_PER_TURN", 1);
    setThreshold("mvcc/write-transaction.ts", "DELETES_PER_TURN", 1);
    await stage.one([choresAtOnce, compactionAndWatches, deathAtACall, powerCut, snapshotUnderLoad]).play(stage);
  },
};
