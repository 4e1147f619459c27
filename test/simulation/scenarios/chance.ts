import type { Host } from "../world/host.ts";
import type { Simulation } from "../simulation.ts";
import type { Scenario } from "./scene.ts";

/** Faults are injected one after another, regardless of earlier ones. Some last, and some are healed at once. */
const faults: readonly ((stage: Simulation, host: Host) => void)[] = [
  (_stage, host) => host.stop("kill"),
  (_stage, host) => host.stop("crash"),
  (_stage, host) => host.restart(),
  (stage, host) => stage.isolate(host),
  (stage, host) => stage.world.network.cut(host.name, stage.any(host).name),
  (stage) => stage.heal(),
  (stage) => stage.heal(),
  (stage, host) => {
    host.syncMs = stage.one([1, 5, 30, 200]);
  },
  (stage, host) => {
    host.clockOffset += stage.some(-60_000, 60_000);
  },
  (stage) => {
    stage.world.network.latencyMs = stage.one([1, 1, 5, 40]);
  },
  (stage, host) => {
    const fault = {
      cut: false,
      delayMs: stage.one([0, 5, 50]),
      jitterMs: stage.one([0, 20]),
      loss: stage.one([0, 0.05, 0.2]),
      duplicate: stage.one([0, 0.1]),
      reorder: stage.one([0, 0.1]),
      bandwidth: 0,
    };
    host.suffer({
      outgoing: Object.fromEntries(
        stage.hosts.flatMap(({ member }) => (member === undefined ? [] : [[member.memberId.toString(16), fault]])),
      ),
    });
  },
  (_stage, host) => void host.member?.maintenance.defragment().catch(() => undefined),
];

export const scenario: Scenario = {
  about: "random faults of processes, disks, links and clocks",
  async play(stage) {
    await stage.begin(stage.one([3, 3, 3, 5]));
    for (let round = stage.some(6, 14); round > 0; round--) {
      stage.one(faults)(stage, stage.chance(0.3) ? (stage.leader ?? stage.any()) : stage.any());
      await stage.pass(stage.some(50, 1500));
      // most hosts restart soon, while messages from before are still in flight
      for (const host of stage.hosts) if (!host.up && stage.chance(0.6)) host.start();
    }
  },
};
