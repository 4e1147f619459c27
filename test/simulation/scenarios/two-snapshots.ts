import { validSnapshotEntries } from "../../../core/etcd/wal/read-records.ts";
import { Violation } from "../checkers/violation.ts";
import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about:
    "a follower with a slow disk is still saving its own snapshot when the leader's arrives, and fails before it saves another",
  async play(stage) {
    await stage.begin();
    const { world } = stage;
    const late = stage.follower();
    stage.load.avoided.add(late);
    // it takes that snapshot again as soon as it starts
    await stage.until(`${late.name} begins a snapshot`, () => world.noted(late, "triggering snapshot"), 30_000);
    late.stop("kill");
    await stage.pass(stage.some(700, 1500));
    stage.quiet();
    late.syncMs = stage.some(10, 80);
    late.start();
    await stage.perhaps(() => world.noted(late, "applied snapshot"), 5000);
    stage.busy();
    await stage.pass(stage.some(50, 300));
    late.stop(stage.one(["kill", "crash"]));
    let indexes: number[] | undefined;
    void validSnapshotEntries(late.disk, "/data/member/wal").then(
      (records) => (indexes = records.map(({ index }) => index)),
    );
    await stage.until("its WAL is read", () => indexes !== undefined, 5000);
    if (indexes!.at(-1) !== Math.max(...indexes!))
      throw new Violation(
        "etcd 3.7 can start from the member's files",
        `the WAL of ${late.name} has snapshots at ${indexes!.join(", ")}, and etcd uses the last one`,
      );
    late.start();
    await stage.pass(stage.some(300, 800));
  },
};
