import { setThreshold, thresholds } from "../world/thresholds.ts";
import { scenario as forceNewCluster } from "./force-new-cluster.ts";
import { scenario as longAway } from "./long-away.ts";
import { scenario as otherSettings } from "./other-settings.ts";
import { scenario as restore } from "./restore.ts";
import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "another scenario with tiny batches, caches, queues and messages, so that members behave as they do with a lot of data",
  async play(stage) {
    const { world } = stage;
    world.turnMs = stage.one([0, 0.2, 1]);
    // a compaction of one record at a time, written page by page to a slow disk, takes a second per record
    stage.reliefAfterMs = 30_000;
    for (const [file, names] of Object.entries(thresholds)) {
      for (const [name, values] of Object.entries(names)) {
        if (stage.chance(0.5)) continue;
        const value = stage.one(values);
        world.note(undefined, `${name} of ${file} is ${value}`);
        setThreshold(file, name, value);
      }
    }
    await (stage.chance(0.8) ? otherSettings : stage.one([forceNewCluster, longAway, restore])).play(stage);
  },
};
