import type { DiskImage } from "../../../core/base/platform/simulated-disk.ts";
import type { Host } from "../world/host.ts";
import type { Simulation } from "../simulation.ts";
import type { Scenario } from "./scenario.ts";

/** Disk faults of one follower. All but the first two lose or corrupt data that the follower has acknowledged. */
const troubles: readonly ((sim: Simulation, host: Host) => Promise<void>)[] = [
  async function full(sim, host) {
    host.disk.full = true;
    await sim.perhaps(() => !host.up, 3000);
    host.stop("kill");
    host.disk.full = false;
  },
  async function failingSync(sim, host) {
    host.disk.fsyncFails = true;
    await sim.perhaps(() => !host.up, 3000);
    host.stop("crash");
    host.disk.fsyncFails = false;
  },
  async function lyingSync(sim, host) {
    host.disk.syncLies = true;
    await sim.pass(sim.some(50, 2000));
    host.stop("crash");
    host.disk.syncLies = false;
    // a database with pages from different commits cannot be detected, by etcd either
    host.trusted = false;
  },
  async function oldCopy(sim, host) {
    const image: DiskImage = host.disk.image();
    await sim.pass(sim.some(50, 3000));
    host.stop("kill");
    host.disk.become(image);
  },
  async function flippedBits(sim, host) {
    host.stop("kill");
    const files = (await sim.world.settled(host.disk.list("/data/member/wal"))).filter((name) => name.endsWith(".wal"));
    const path = `/data/member/wal/${sim.one(files)}`;
    const end = host.disk.contentOf(path).findLastIndex((byte) => byte !== 0);
    for (let flips = sim.some(1, 3); flips > 0; flips--)
      host.disk.flip(path, sim.some(0, Math.max(0, end)), 1 << sim.some(0, 7));
  },
];

export const scenario: Scenario = {
  about:
    "a follower's disk fills up, fails or ignores fsync, reverts to an old copy, or flips bits; the follower continues, or exits with an error and is replaced, and the others are unaffected",
  async run(sim) {
    await sim.begin();
    sim.load.everyMs = 150;
    for (let round = sim.some(1, 3); round > 0; round--) {
      const host = sim.follower();
      host.mayEnd = true;
      await sim.one(troubles)(sim, host);
      host.start();
      const caughtUp = (): boolean =>
        host.member !== undefined && host.member.appliedIndex() >= (sim.leader?.member?.appliedIndex() ?? Infinity);
      await sim.until(`${host.name} catches up or exits`, () => !host.up || caughtUp(), 30_000);
      // it may appear to have caught up before it detects that it lost entries
      await sim.perhaps(() => !host.up, 1500);
      if (!host.up || !host.trusted) await sim.operator.replace(host);
      host.mayEnd = false;
      await sim.pass(sim.some(100, 1000));
    }
  },
};
