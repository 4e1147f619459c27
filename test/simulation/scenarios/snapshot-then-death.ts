import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about: "a follower that was partitioned receives a snapshot while no client writes, then fails and restarts",
  async run(sim) {
    await sim.begin();
    const late = sim.follower();
    sim.load.avoided.add(late);
    sim.isolate(late);
    await sim.pass(sim.some(1500, 3000));
    sim.quiet();
    await sim.pass(sim.some(100, 4500));
    sim.heal();
    await sim.until(
      `${late.name} catches up`,
      () => late.member!.appliedIndex() === sim.leader?.member!.appliedIndex(),
      30_000,
    );
    await sim.pass(sim.some(0, 1500));
    late.stop(sim.one(["kill", "crash"]));
    await sim.pass(sim.some(50, 2000));
    late.start();
    sim.busy();
    await sim.pass(sim.some(500, 1500));
  },
};
