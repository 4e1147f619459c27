import type { Scenario } from "./scene.ts";

export const scenario: Scenario = {
  about: "a follower that was partitioned receives a snapshot while no client writes, then fails and restarts",
  async play(stage) {
    await stage.begin();
    const late = stage.follower();
    stage.load.avoided.add(late);
    stage.isolate(late);
    await stage.pass(stage.some(1500, 3000));
    stage.quiet();
    await stage.pass(stage.some(100, 4500));
    stage.heal();
    await stage.until(
      `${late.name} catches up`,
      () => late.member!.appliedIndex() === stage.leader?.member!.appliedIndex(),
      30_000,
    );
    await stage.pass(stage.some(0, 1500));
    late.stop(stage.one(["kill", "crash"]));
    await stage.pass(stage.some(50, 2000));
    late.start();
    stage.busy();
    await stage.pass(stage.some(500, 1500));
  },
};
