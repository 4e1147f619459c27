import { ETCD_RELEASES, type EtcdMinor } from "../../../core/base/platform/etcd-versions.ts";
import type { Simulation } from "../simulation.ts";
import type { Scenario } from "./scenario.ts";

const TIMEOUT_MS = 60_000;

/** A member is partitioned or stopped, possibly for long enough to need a snapshot. */
async function mishap(sim: Simulation): Promise<void> {
  const host = sim.any();
  if (sim.chance(0.5)) sim.isolate(host);
  else host.stop(sim.one(["kill", "crash"]));
  await sim.pass(sim.some(50, 1500));
  sim.heal();
  host.start();
}

const allHave = (sim: Simulation, minor: EtcdMinor): Promise<void> =>
  sim.until(
    `all members have storage version ${minor}`,
    () => sim.hosts.every(({ member }) => member?.maintenance.storageVersion() === `${minor}.0`),
    TIMEOUT_MS,
  );

/**
 * As in etcd's upgrade guides: each member is stopped, gets the other version, and serves again before the next one.
 */
async function replaceAll(sim: Simulation, minor: EtcdMinor): Promise<void> {
  for (const host of sim.hosts) {
    await sim.until(`${host.name} runs`, () => host.member !== undefined, TIMEOUT_MS);
    await sim.world.settled(host.shutDown());
    host.settings = { version: ETCD_RELEASES[minor] };
    host.start();
    await sim.until(`${host.name} runs as ${minor}`, () => host.member !== undefined, TIMEOUT_MS);
    if (sim.chance(0.3)) await mishap(sim);
  }
}

export const scenario: Scenario = {
  about:
    "a rolling upgrade from 3.6 to 3.7, and sometimes a downgrade, while members fail and receive snapshots from the other version",
  async run(sim) {
    await sim.begin(3, { version: ETCD_RELEASES["3.6"] });
    await allHave(sim, "3.6");
    await replaceAll(sim, "3.7");
    await allHave(sim, "3.7");
    if (sim.chance(0.3)) return;
    await sim.operator.enableDowngrade("3.6");
    if (sim.chance(0.5)) await mishap(sim);
    await allHave(sim, "3.6");
    await replaceAll(sim, "3.6");
    await sim.until(
      "the downgrade finishes",
      () => sim.hosts.every(({ state }) => state?.cluster.downgradeInfo().enabled === false),
      TIMEOUT_MS,
    );
  },
};
