import { validSnapshotEntries } from "../../../core/etcd/wal/read-records.ts";
import { Violation } from "../checkers/violation.ts";
import type { Scene } from "./scene.ts";

export const scene: Scene = {
  about:
    "a follower with a slow disk is still saving a snapshot of its own when the leader's comes, and dies before it makes another",
  async play(stage) {
    await stage.begin();
    const { world } = stage;
    const late = stage.follower();
    stage.load.avoided.add(late);
    // it makes that one again as soon as it starts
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
    await stage.until("its log is read", () => indexes !== undefined, 5000);
    if (indexes!.at(-1) !== Math.max(...indexes!))
      throw new Violation(
        "etcd 3.7 could go on with its files",
        `the log of ${late.name} has snapshots at ${indexes!.join(", ")}, and the last one counts`,
      );
    late.start();
    await stage.pass(stage.some(300, 800));
  },
};
