import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "a follower with a slow disk installs a snapshot while clients write and the third member is down, so every commit needs that follower",
  async run(sim) {
    await sim.begin(3, { snapshotCount: 150 });
    const { world, load } = sim;
    const late = sim.follower();
    const third = sim.follower(late);
    load.avoided.add(late);
    late.syncMs = sim.some(2, 40);
    late.latency = { rename: sim.some(50, 400) };
    // after a snapshot of its own it would never read that part of its WAL again
    late.settings = { snapshotCount: 1000 };
    // not a partition: queued messages would eventually arrive, and no snapshot would be needed
    late.stop("kill");
    await sim.until(
      "a snapshot is taken",
      () => sim.leader !== undefined && world.noted(sim.leader, "triggering snapshot"),
      30_000,
    );
    // entries follow a database that is not yet installed only if it is exactly at the index of the leader's snapshot
    if (sim.chance(0.8)) sim.quiet();
    // and only while none of them is committed
    if (sim.chance(0.8)) third.stop("kill");
    late.start();
    await sim.until(
      `${late.name} receives the snapshot`,
      () => world.noted(late, "received and saved database snapshot"),
      30_000,
    );
    // with a short timeout, clients keep sending
    const usual = { everyMs: load.everyMs, timeoutMs: load.timeoutMs };
    Object.assign(load, { everyMs: sim.some(12, 60), timeoutMs: sim.some(30, 200) });
    sim.busy();
    if (sim.chance(0.7)) await sim.perhaps(() => world.noted(late, "applied snapshot"), 2000);
    // soon, while the entries after the snapshot are only in the WAL
    await sim.pass(sim.some(20, 1000));
    late.stop(sim.one(["kill", "crash"]));
    await sim.pass(sim.some(50, 500));
    late.start();
    Object.assign(load, usual);
    await sim.pass(sim.some(500, 1500));
    third.start();
  },
};
