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
import type { Scenario } from "./scene.ts";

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
const choices = (stage: Simulation): Host["settings"][] => [
  { walDir: "/wal" },
  { preVote: false },
  { initialElectionTickAdvance: false },
  { snapshotCount: stage.one([1, 7, 200]) },
  { maxSnapshots: 1, maxWals: 1 },
  { backendBatchLimit: stage.one([1, 5, 50]) },
  { backendBatchIntervalMs: stage.one([5, 2000]) },
  { compactionBatchLimit: stage.one([1, 10]), compactionSleepMs: stage.one([1, 20]) },
  { autoCompaction: { mode: "periodic", retentionMs: stage.some(500, 2000) } },
  { bootstrapDefragThresholdBytes: 1 },
  { initialCorruptCheck: true },
  { corruptCheckMs: stage.some(50, 500) },
  { compactHashCheckMs: stage.some(50, 500) },
  { gates: { LeaseCheckpoint: true, LeaseCheckpointPersist: true } },
];

export const scenario: Scenario = {
  about:
    "another scenario with commonly changed settings: batching, compaction, corruption checks, a separate WAL directory, no pre-vote",
  async play(stage) {
    for (const settings of choices(stage)) if (stage.chance(0.5)) Object.assign(stage.world.settings, settings);
    const [name, other] = stage.one(Object.entries(scenarios));
    stage.world.note(undefined, `${name} with ${JSON.stringify(stage.world.settings)}`);
    await other.play(stage);
  },
};
