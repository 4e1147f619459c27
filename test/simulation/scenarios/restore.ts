import type { Scenario } from "./scenario.ts";

export const scenario: Scenario = {
  about:
    "a snapshot is saved while clients write and members restart; then all data is lost and a new cluster is restored, sometimes with a power loss during the restore",
  async run(sim) {
    await sim.begin();
    await sim.pass(sim.some(200, 2500));
    if (sim.chance(0.5)) sim.any().restart();
    const host = sim.any();
    await sim.until(`${host.name} is running`, () => host.member !== undefined, 15_000);
    const backup = await sim.operator.save(host);
    await sim.pass(sim.some(0, 1500));
    await sim.restore(backup, sim.chance(0.4) ? 1_000_000 : 0);
    await sim.pass(sim.some(200, 1500));
    sim.any().restart();
    await sim.pass(sim.some(0, 1500));
  },
};
