import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "a follower with a slow disk installs a snapshot while clients write and the third member is down, so every commit needs that follower",
  async play(stage) {
    await stage.begin(3, { snapshotCount: 150 });
    const { world, load } = stage;
    const late = stage.follower();
    const third = stage.follower(late);
    load.avoided.add(late);
    late.syncMs = stage.some(2, 40);
    late.latency = { rename: stage.some(50, 400) };
    // after a snapshot of its own it would never read that part of its WAL again
    late.settings = { snapshotCount: 1000 };
    // not a partition: queued messages would eventually arrive, and no snapshot would be needed
    late.stop("kill");
    await stage.until(
      "a snapshot is taken",
      () => stage.leader !== undefined && world.noted(stage.leader, "triggering snapshot"),
      30_000,
    );
    // entries follow a database that is not yet installed only if it is exactly at the index of the leader's snapshot
    if (stage.chance(0.8)) stage.quiet();
    // and only while none of them is committed
    if (stage.chance(0.8)) third.stop("kill");
    late.start();
    await stage.until(
      `${late.name} receives the snapshot`,
      () => world.noted(late, "received and saved database snapshot"),
      30_000,
    );
    // with a short timeout, clients keep sending
    const usual = { everyMs: load.everyMs, timeoutMs: load.timeoutMs };
    Object.assign(load, { everyMs: stage.some(12, 60), timeoutMs: stage.some(30, 200) });
    stage.busy();
    if (stage.chance(0.7)) await stage.perhaps(() => world.noted(late, "applied snapshot"), 2000);
    // soon, while the entries after the snapshot are only in the WAL
    await stage.pass(stage.some(20, 1000));
    late.stop(stage.one(["kill", "crash"]));
    await stage.pass(stage.some(50, 500));
    late.start();
    Object.assign(load, usual);
    await stage.pass(stage.some(500, 1500));
    third.start();
  },
};
