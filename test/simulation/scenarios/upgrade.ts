import { storedBy } from "../stored/stored.ts";
import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "members start from the data directories of a cluster that version 0.1.0 stored, then fail, restart and receive snapshots",
  async play(stage) {
    await stage.reopen(storedBy("2b63522"));
    for (let round = stage.some(1, 4); round > 0; round--) {
      const host = stage.any();
      if (stage.chance(0.5)) stage.isolate(host);
      else host.stop(stage.one(["kill", "crash"]));
      await stage.pass(stage.some(200, 2500));
      stage.heal();
      host.start();
      await stage.pass(stage.some(0, 1000));
    }
  },
};
