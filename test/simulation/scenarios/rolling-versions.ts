import { ETCD_RELEASES, type EtcdMinor } from "../../../core/base/platform/etcd-versions.ts";
import type { Simulation } from "../simulation.ts";
import type { Scenario } from "./scene.ts";

const TIMEOUT_MS = 60_000;

/** A member is partitioned or stopped, possibly for long enough to need a snapshot. */
async function mishap(stage: Simulation): Promise<void> {
  const host = stage.any();
  if (stage.chance(0.5)) stage.isolate(host);
  else host.stop(stage.one(["kill", "crash"]));
  await stage.pass(stage.some(50, 1500));
  stage.heal();
  host.start();
}

const allHave = (stage: Simulation, minor: EtcdMinor): Promise<void> =>
  stage.until(
    `all members have storage version ${minor}`,
    () => stage.hosts.every(({ member }) => member?.maintenance.storageVersion() === `${minor}.0`),
    TIMEOUT_MS,
  );

/**
 * As in etcd's upgrade guides: each member is stopped, gets the other version, and serves again before the next one.
 */
async function replaceAll(stage: Simulation, minor: EtcdMinor): Promise<void> {
  for (const host of stage.hosts) {
    await stage.until(`${host.name} runs`, () => host.member !== undefined, TIMEOUT_MS);
    await stage.world.settled(host.shutDown());
    host.settings = { version: ETCD_RELEASES[minor] };
    host.start();
    await stage.until(`${host.name} runs as ${minor}`, () => host.member !== undefined, TIMEOUT_MS);
    if (stage.chance(0.3)) await mishap(stage);
  }
}

export const scenario: Scenario = {
  about:
    "a rolling upgrade from 3.6 to 3.7, and sometimes a downgrade, while members fail and receive snapshots from the other version",
  async play(stage) {
    await stage.begin(3, { version: ETCD_RELEASES["3.6"] });
    await allHave(stage, "3.6");
    await replaceAll(stage, "3.7");
    await allHave(stage, "3.7");
    if (stage.chance(0.3)) return;
    await stage.operator.enableDowngrade("3.6");
    if (stage.chance(0.5)) await mishap(stage);
    await allHave(stage, "3.6");
    await replaceAll(stage, "3.6");
    await stage.until(
      "the downgrade finishes",
      () => stage.hosts.every(({ state }) => state?.cluster.downgradeInfo().enabled === false),
      TIMEOUT_MS,
    );
  },
};
