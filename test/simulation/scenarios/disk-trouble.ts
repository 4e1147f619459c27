import type { DiskImage } from "../../../core/base/platform/simulated-disk.ts";
import type { Host } from "../world/host.ts";
import type { Simulation } from "../simulation.ts";
import type { Scenario } from "./scene.ts";

/** Disk faults of one follower. All but the first two lose or corrupt data that the follower has acknowledged. */
const troubles: readonly ((stage: Simulation, host: Host) => Promise<void>)[] = [
  async function full(stage, host) {
    host.disk.full = true;
    await stage.perhaps(() => !host.up, 3000);
    host.stop("kill");
    host.disk.full = false;
  },
  async function failingSync(stage, host) {
    host.disk.fsyncFails = true;
    await stage.perhaps(() => !host.up, 3000);
    host.stop("crash");
    host.disk.fsyncFails = false;
  },
  async function lyingSync(stage, host) {
    host.disk.syncLies = true;
    await stage.pass(stage.some(50, 2000));
    host.stop("crash");
    host.disk.syncLies = false;
    // a database with pages from different commits cannot be detected, by etcd either
    host.trusted = false;
  },
  async function oldCopy(stage, host) {
    const image: DiskImage = host.disk.image();
    await stage.pass(stage.some(50, 3000));
    host.stop("kill");
    host.disk.become(image);
  },
  async function flippedBits(stage, host) {
    host.stop("kill");
    const files = (await stage.world.settled(host.disk.list("/data/member/wal"))).filter((name) =>
      name.endsWith(".wal"),
    );
    const path = `/data/member/wal/${stage.one(files)}`;
    const end = host.disk.contentOf(path).findLastIndex((byte) => byte !== 0);
    for (let flips = stage.some(1, 3); flips > 0; flips--)
      host.disk.flip(path, stage.some(0, Math.max(0, end)), 1 << stage.some(0, 7));
  },
];

export const scenario: Scenario = {
  about:
    "a follower's disk fills up, fails or ignores fsync, reverts to an old copy, or flips bits; the follower continues, or exits with an error and is replaced, and the others are unaffected",
  async play(stage) {
    await stage.begin();
    stage.load.everyMs = 150;
    for (let round = stage.some(1, 3); round > 0; round--) {
      const host = stage.follower();
      host.mayEnd = true;
      await stage.one(troubles)(stage, host);
      host.start();
      const caughtUp = (): boolean =>
        host.member !== undefined && host.member.appliedIndex() >= (stage.leader?.member?.appliedIndex() ?? Infinity);
      await stage.until(`${host.name} catches up or exits`, () => !host.up || caughtUp(), 30_000);
      // it may appear to have caught up before it detects that it lost entries
      await stage.perhaps(() => !host.up, 1500);
      if (!host.up || !host.trusted) await stage.operator.replace(host);
      host.mayEnd = false;
      await stage.pass(stage.some(100, 1000));
    }
  },
};
