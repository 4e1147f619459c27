import type { Host } from "../world/host.ts";
import type { Stage } from "../stage.ts";
import type { Scene } from "./scene.ts";

async function grow(stage: Stage): Promise<void> {
  const host = stage.world.addHost(`m${stage.some(10, 9999)}`);
  const asLearner = stage.chance(0.5);
  await stage.operator.add(host, asLearner);
  if (stage.chance(0.3)) await stage.pass(stage.some(100, 3000));
  await stage.operator.join(host);
  if (asLearner) await stage.operator.promote(host);
}

/** One that runs hears that it was removed, from its log or from those whom it asks, and ends. */
async function shrink(stage: Stage, host: Host): Promise<void> {
  const runs = host.up;
  host.mayEnd = true;
  await stage.operator.remove(host);
  if (runs) await stage.until(`${host.name}, which was removed, ends`, () => !host.up, 60_000);
  stage.world.retire(host);
}

/** Somebody forgets to clear the disk, or to end the old process: it must not pass for the new member, and nobody else may suffer. */
async function startOld(stage: Stage, host: Host): Promise<void> {
  host.mayEnd = true;
  if (stage.chance(0.5)) host.stop(stage.one(["kill", "crash"]));
  await stage.operator.remove(host);
  const isAdded = stage.chance(0.5);
  if (isAdded) await stage.operator.add(host, false);
  host.start();
  await stage.until(`${host.name}, which was removed, does not go on`, () => !host.up, 60_000);
  if (isAdded) await stage.operator.join(host);
  else await stage.operator.replace(host);
}

export const scene: Scene = {
  about:
    "members are added, promoted, removed and replaced at their address, some with their old disk, while others die and come back",
  async play(stage) {
    await stage.begin();
    stage.load.everyMs = 150;
    for (let round = stage.some(2, 4); round > 0; round--) {
      const host = stage.chance(0.3) ? (stage.leader ?? stage.any()) : stage.any();
      const size = stage.hosts.length;
      if (size < 5 && stage.chance(0.4)) await grow(stage);
      else if (size > 3 && stage.chance(0.6)) await shrink(stage, host);
      else if (stage.chance(0.3)) await startOld(stage, host);
      else await stage.operator.replace(host, stage.chance(0.5));
      if (stage.chance(0.4)) stage.any().restart();
      await stage.pass(stage.some(0, 1500));
    }
  },
};
