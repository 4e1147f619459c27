import { scene as choresAtOnce } from "./chores-at-once.ts";
import { scene as compactionAndWatches } from "./compaction-and-watches.ts";
import { scene as deathAtACall } from "./death-at-a-call.ts";
import { scene as restore } from "./restore.ts";
import type { Scene } from "./scene.ts";

export const scene: Scene = {
  about:
    "another scene with over a thousand keys and some large values: compactions, hashes and watchers that catch up need several turns",
  async play(stage) {
    stage.load.bulk = 0.12;
    await stage.one([choresAtOnce, compactionAndWatches, deathAtACall, restore]).play(stage);
  },
};
