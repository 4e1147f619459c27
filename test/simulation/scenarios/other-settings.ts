import type { Simulation } from "../simulation.ts";
import type { Host } from "../world/host.ts";
import { scenario as chance } from "./chance.ts";
import { scenario as choresAtOnce } from "./chores-at-once.ts";
import { scenario as compactionAndWatches } from "./compaction-and-watches.ts";
import { scenario as deathAtACall } from "./death-at-a-call.ts";
import { scenario as deathOfTheElected } from "./death-of-the-elected.ts";
import { scenario as deposedLeader } from "./deposed-leader.ts";
import { scenario as killedThenPowerCut } from "./killed-then-power-cut.ts";
import { scenario as membersComeAndGo } from "./members-come-and-go.ts";
import { scenario as powerCut } from "./power-cut.ts";
import { scenario as rollingVersions } from "./rolling-versions.ts";
import { scenario as snapshotThenDeath } from "./snapshot-then-death.ts";
import { scenario as usersAndRoles } from "./users-and-roles.ts";
import type { Scenario } from "./scenario.ts";

const scenarios = {
  chance,
  choresAtOnce,
  compactionAndWatches,
  deathAtACall,
  deathOfTheElected,
  deposedLeader,
  killedThenPowerCut,
  membersComeAndGo,
  powerCut,
  rollingVersions,
  snapshotThenDeath,
  usersAndRoles,
};

/** Each applies to half of the seeds, so that every small combination occurs, and every setting is also absent. */
const choices = (sim: Simulation): Host["settings"][] => [
  { walDir: "/wal" },
  { preVote: false },
  { initialElectionTickAdvance: false },
  { snapshotCount: sim.one([1, 7, 200]) },
  { maxSnapshots: 1, maxWals: 1 },
  { backendBatchLimit: sim.one([1, 5, 50]) },
  { backendBatchIntervalMs: sim.one([5, 2000]) },
  { compactionBatchLimit: sim.one([1, 10]), compactionSleepMs: sim.one([1, 20]) },
  { autoCompaction: { mode: "periodic", retentionMs: sim.some(500, 2000) } },
  { bootstrapDefragThresholdBytes: 1 },
  { initialCorruptCheck: true },
  { corruptCheckMs: sim.some(50, 500) },
  { compactHashCheckMs: sim.some(50, 500) },
  { gates: { LeaseCheckpoint: true, LeaseCheckpointPersist: true } },
];

export const scenario: Scenario = {
  about:
    "another scenario with commonly changed settings: batching, compaction, corruption checks, a separate WAL directory, no pre-vote",
  async run(sim) {
    for (const settings of choices(sim)) if (sim.chance(0.5)) Object.assign(sim.world.settings, settings);
    const [name, other] = sim.one(Object.entries(scenarios));
    sim.world.note(undefined, `${name} with ${JSON.stringify(sim.world.settings)}`);
    await other.run(sim);
  },
};
