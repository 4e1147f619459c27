import type { Scene } from "./scene.ts";

export const scene: Scene = {
  about:
    "a follower with a slow disk puts a received database in place while clients write, and the third member dies: nothing is committed without it",
  async play(stage) {
    await stage.begin(3, { snapshotCount: 150 });
    const { world, load } = stage;
    const late = stage.follower();
    const third = stage.follower(late);
    load.avoided.add(late);
    late.syncMs = stage.some(2, 40);
    late.latency = { rename: stage.some(50, 400) };
    // behind a snapshot of its own it would never read that part of its log again
    late.settings = { snapshotCount: 1000 };
    // not a cut link: what was on its way would arrive in the end, and no snapshot be needed
    late.stop("kill");
    await stage.until(
      "a snapshot is taken",
      () => stage.leader !== undefined && world.noted(stage.leader, "triggering snapshot"),
      30_000,
    );
    // entries follow a database before it is in place only where it is of the very index of the leader's snapshot
    if (stage.chance(0.8)) stage.quiet();
    // and only while none of them is committed
    if (stage.chance(0.8)) third.stop("kill");
    late.start();
    await stage.until(`${late.name} gets it`, () => world.noted(late, "received and saved database snapshot"), 30_000);
    // clients that give up soon go on sending all the same
    const usual = { everyMs: load.everyMs, patienceMs: load.patienceMs };
    Object.assign(load, { everyMs: stage.some(12, 60), patienceMs: stage.some(30, 200) });
    stage.busy();
    if (stage.chance(0.7)) await stage.perhaps(() => world.noted(late, "applied snapshot"), 2000);
    // soon: what came behind the snapshot is in the log and in nothing else yet
    await stage.pass(stage.some(20, 1000));
    late.stop(stage.one(["kill", "crash"]));
    await stage.pass(stage.some(50, 500));
    late.start();
    Object.assign(load, usual);
    await stage.pass(stage.some(500, 1500));
    third.start();
  },
};
