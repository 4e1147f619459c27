import { validSnapshotEntries } from "../../../core/etcd/wal/read-records.ts";
import { Violation } from "../checkers/violation.ts";
import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "a follower with a slow disk is still saving its own snapshot when the leader's arrives, and fails before it saves another",
  async run(sim) {
    await sim.begin();
    const { world } = sim;
    const late = sim.follower();
    sim.load.avoided.add(late);
    // it takes that snapshot again as soon as it starts
    await sim.until(`${late.name} begins a snapshot`, () => world.noted(late, "triggering snapshot"), 30_000);
    late.stop("kill");
    await sim.pass(sim.some(700, 1500));
    sim.quiet();
    late.syncMs = sim.some(10, 80);
    late.start();
    await sim.perhaps(() => world.noted(late, "applied snapshot"), 5000);
    sim.busy();
    await sim.pass(sim.some(50, 300));
    late.stop(sim.one(["kill", "crash"]));
    let indexes: number[] | undefined;
    void validSnapshotEntries(late.disk, "/data/member/wal").then(
      (records) => (indexes = records.map(({ index }) => index)),
    );
    await sim.until("its WAL is read", () => indexes !== undefined, 5000);
    if (indexes!.at(-1) !== Math.max(...indexes!))
      throw new Violation(
        "etcd 3.7 can start from the member's files",
        `the WAL of ${late.name} has snapshots at ${indexes!.join(", ")}, and etcd uses the last one`,
      );
    late.start();
    await sim.pass(sim.some(300, 800));
  },
};
