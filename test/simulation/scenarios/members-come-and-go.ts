import type { Host } from "../world/host.ts";
import type { Simulation } from "../simulation.ts";
import type { Scenario } from "./scenario.ts";

async function grow(sim: Simulation): Promise<void> {
  const host = sim.world.addHost(`m${sim.some(10, 9999)}`);
  const asLearner = sim.chance(0.5);
  await sim.operator.add(host, asLearner);
  if (sim.chance(0.3)) await sim.pass(sim.some(100, 3000));
  await sim.operator.join(host);
  if (asLearner) await sim.operator.promote(host);
}

/** A running member learns of its removal from the Raft log or from its peers, and exits. */
async function shrink(sim: Simulation, host: Host): Promise<void> {
  const runs = host.up;
  host.mayEnd = true;
  await sim.operator.remove(host);
  if (runs) await sim.until(`${host.name} exits after its removal`, () => !host.up, 60_000);
  sim.world.retire(host);
}

/**
 * The operator forgets to clear the disk or to stop the old process. It must not be accepted as the new member, and the
 * other members must be unaffected.
 */
async function startOld(sim: Simulation, host: Host): Promise<void> {
  host.mayEnd = true;
  if (sim.chance(0.5)) host.stop(sim.one(["kill", "crash"]));
  await sim.operator.remove(host);
  const isAdded = sim.chance(0.5);
  if (isAdded) await sim.operator.add(host, false);
  host.start();
  await sim.until(`${host.name} does not keep running after its removal`, () => !host.up, 60_000);
  if (isAdded) await sim.operator.join(host);
  else await sim.operator.replace(host);
}

export const scenario: Scenario = {
  about:
    "members are added, promoted, removed and replaced at the same address, some with their old disk, while others are killed and restart",
  async run(sim) {
    await sim.begin();
    sim.load.everyMs = 150;
    for (let round = sim.some(2, 4); round > 0; round--) {
      const host = sim.chance(0.3) ? (sim.leader ?? sim.any()) : sim.any();
      const size = sim.hosts.length;
      if (size < 5 && sim.chance(0.4)) await grow(sim);
      else if (size > 3 && sim.chance(0.6)) await shrink(sim, host);
      else if (sim.chance(0.3)) await startOld(sim, host);
      else await sim.operator.replace(host, sim.chance(0.5));
      if (sim.chance(0.4)) sim.any().restart();
      await sim.pass(sim.some(0, 1500));
    }
  },
};
