import type { Host } from "../world/host.ts";
import type { Simulation } from "../simulation.ts";
import type { Scenario } from "./scenario.ts";

/** Faults are injected one after another, regardless of earlier ones. Some last, and some are healed at once. */
const faults: readonly ((sim: Simulation, host: Host) => void)[] = [
  (_sim, host) => host.stop("kill"),
  (_sim, host) => host.stop("crash"),
  (_sim, host) => host.restart(),
  (sim, host) => sim.isolate(host),
  (sim, host) => sim.world.network.cut(host.name, sim.any(host).name),
  (sim) => sim.heal(),
  (sim) => sim.heal(),
  (sim, host) => {
    host.syncMs = sim.one([1, 5, 30, 200]);
  },
  (sim, host) => {
    host.clockOffset += sim.some(-60_000, 60_000);
  },
  (sim) => {
    sim.world.network.latencyMs = sim.one([1, 1, 5, 40]);
  },
  (sim, host) => {
    const fault = {
      cut: false,
      delayMs: sim.one([0, 5, 50]),
      jitterMs: sim.one([0, 20]),
      loss: sim.one([0, 0.05, 0.2]),
      duplicate: sim.one([0, 0.1]),
      reorder: sim.one([0, 0.1]),
      bandwidth: 0,
      stallMs: 0,
    };
    host.suffer({
      outgoing: Object.fromEntries(
        sim.hosts.flatMap(({ member }) => (member === undefined ? [] : [[member.memberId.toString(16), fault]])),
      ),
    });
  },
  (_sim, host) => void host.member?.maintenance.defragment().catch(() => undefined),
];

export const scenario: Scenario = {
  about: "random faults of processes, disks, links and clocks",
  async run(sim) {
    await sim.begin(sim.one([3, 3, 3, 5]));
    for (let round = sim.some(6, 14); round > 0; round--) {
      sim.one(faults)(sim, sim.chance(0.3) ? (sim.leader ?? sim.any()) : sim.any());
      await sim.pass(sim.some(50, 1500));
      // most hosts restart soon, while messages from before are still in flight
      for (const host of sim.hosts) if (!host.up && sim.chance(0.6)) host.start();
    }
  },
};
