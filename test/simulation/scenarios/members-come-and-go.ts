import type { Host } from "../world/host.ts";
import type { Simulation } from "../simulation.ts";
import type { Scenario } from "./scene.ts";

async function grow(stage: Simulation): Promise<void> {
  const host = stage.world.addHost(`m${stage.some(10, 9999)}`);
  const asLearner = stage.chance(0.5);
  await stage.operator.add(host, asLearner);
  if (stage.chance(0.3)) await stage.pass(stage.some(100, 3000));
  await stage.operator.join(host);
  if (asLearner) await stage.operator.promote(host);
}

/** A running member learns of its removal from the Raft log or from its peers, and exits. */
async function shrink(stage: Simulation, host: Host): Promise<void> {
  const runs = host.up;
  host.mayEnd = true;
  await stage.operator.remove(host);
  if (runs) await stage.until(`${host.name} exits after its removal`, () => !host.up, 60_000);
  stage.world.retire(host);
}

/**
 * The operator forgets to clear the disk or to stop the old process. It must not be accepted as the new member, and the
 * other members must be unaffected.
 */
async function startOld(stage: Simulation, host: Host): Promise<void> {
  host.mayEnd = true;
  if (stage.chance(0.5)) host.stop(stage.one(["kill", "crash"]));
  await stage.operator.remove(host);
  const isAdded = stage.chance(0.5);
  if (isAdded) await stage.operator.add(host, false);
  host.start();
  await stage.until(`${host.name} does not keep running after its removal`, () => !host.up, 60_000);
  if (isAdded) await stage.operator.join(host);
  else await stage.operator.replace(host);
}

export const scenario: Scenario = {
  about:
    "members are added, promoted, removed and replaced at the same address, some with their old disk, while others are killed and restart",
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
