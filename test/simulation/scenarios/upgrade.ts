import { storedBy } from "../stored/stored.ts";
import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "members start from the data directories of a cluster that version 0.1.0 stored, then fail, restart and receive snapshots",
  async run(sim) {
    await sim.reopen(storedBy("2b63522"));
    for (let round = sim.some(1, 4); round > 0; round--) {
      const host = sim.any();
      if (sim.chance(0.5)) sim.isolate(host);
      else host.stop(sim.one(["kill", "crash"]));
      await sim.pass(sim.some(200, 2500));
      sim.heal();
      host.start();
      await sim.pass(sim.some(0, 1000));
    }
  },
};
