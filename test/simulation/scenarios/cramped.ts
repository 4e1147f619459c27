import { setThreshold, thresholds } from "../world/thresholds.ts";
import { scene as forceNewCluster } from "./force-new-cluster.ts";
import { scene as longAway } from "./long-away.ts";
import { scene as otherSettings } from "./other-settings.ts";
import { scene as restore } from "./restore.ts";
import type { Scene } from "./scene.ts";

export const scene: Scene = {
  about:
    "another scene in which members work as with much data: in many turns that take time, with caches, queues and messages that are soon full",
  async play(stage) {
    const { world } = stage;
    world.turnMs = stage.one([0, 0.2, 1]);
    // a compaction of one record at a time, each written page by page to a slow disk, takes a second for each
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
