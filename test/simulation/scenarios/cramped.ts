import { setThreshold, thresholds } from "../world/thresholds.ts";
import { scenario as forceNewCluster } from "./force-new-cluster.ts";
import { scenario as longAway } from "./long-away.ts";
import { scenario as otherSettings } from "./other-settings.ts";
import { scenario as restore } from "./restore.ts";
import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "another scenario with tiny batches, caches, queues and messages, so that members behave as they do with a lot of data",
  async run(sim) {
    const { world } = sim;
    world.turnMs = sim.one([0, 0.2, 1]);
    // a compaction of one record at a time, written page by page to a slow disk, takes a second per record
    sim.reliefAfterMs = 30_000;
    for (const [file, names] of Object.entries(thresholds)) {
      for (const [name, values] of Object.entries(names)) {
        if (sim.chance(0.5)) continue;
        const value = sim.one(values);
        world.note(undefined, `${name} of ${file} is ${value}`);
        setThreshold(file, name, value);
      }
    }
    await (sim.chance(0.8) ? otherSettings : sim.one([forceNewCluster, longAway, restore])).run(sim);
  },
};
