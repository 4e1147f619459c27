import { ETCD_RELEASES, type EtcdMinor } from "../../../core/base/platform/etcd-versions.ts";
import type { Stage } from "../stage.ts";
import type { Scene } from "./scene.ts";

const PATIENCE_MS = 60_000;

/** Somebody is away for long enough to need a snapshot, or dies. */
async function mishap(stage: Stage): Promise<void> {
  const host = stage.any();
  if (stage.chance(0.5)) stage.isolate(host);
  else host.stop(stage.one(["kill", "crash"]));
  await stage.pass(stage.some(50, 1500));
  stage.heal();
  host.start();
}

const allHave = (stage: Stage, minor: EtcdMinor): Promise<void> =>
  stage.until(
    `all members have storage ${minor}`,
    () => stage.hosts.every(({ member }) => member?.maintenance.storageVersion() === `${minor}.0`),
    PATIENCE_MS,
  );

/** As etcd's guides have it: one after the other is stopped, gets the other program, and serves before the next one is touched. */
async function replaceAll(stage: Stage, minor: EtcdMinor): Promise<void> {
  for (const host of stage.hosts) {
    await stage.until(`${host.name} runs`, () => host.member !== undefined, PATIENCE_MS);
    await stage.world.settled(host.shutDown());
    host.settings = { version: ETCD_RELEASES[minor] };
    host.start();
    await stage.until(`${host.name} runs as ${minor}`, () => host.member !== undefined, PATIENCE_MS);
    if (stage.chance(0.3)) await mishap(stage);
  }
}

export const scene: Scene = {
  about:
    "a cluster of 3.6 is upgraded to 3.7 member by member, and perhaps downgraded again, while members die and get snapshots from the other version",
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
      "the downgrade ends",
      () => stage.hosts.every(({ state }) => state?.cluster.downgradeInfo().enabled === false),
      PATIENCE_MS,
    );
  },
};
