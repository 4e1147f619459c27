import type { DiskImage } from "../../../core/base/platform/simulated-disk.ts";
import type { Host } from "../world/host.ts";
import type { Stage } from "../stage.ts";
import type { Scene } from "./scene.ts";

/** What befalls the disk of one follower. All but the first two make it forget, or damage, what it has acknowledged. */
const troubles: readonly ((stage: Stage, host: Host) => Promise<void>)[] = [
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
    // of a database whose pages are from different moments nobody can tell, etcd neither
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

export const scene: Scene = {
  about:
    "a follower's disk is full, fails, lies, is an old copy or loses bits: it goes on, or says so and ends, and is replaced; nobody else minds",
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
      await stage.until(`${host.name} goes on or ends`, () => !host.up || caughtUp(), 30_000);
      // it may have caught up by what it had before it heard of what it has forgotten
      await stage.perhaps(() => !host.up, 1500);
      if (!host.up || !host.trusted) await stage.operator.replace(host);
      host.mayEnd = false;
      await stage.pass(stage.some(100, 1000));
    }
  },
};
