import type { Stage } from "../stage.ts";
import type { Host } from "../world/host.ts";
import { scene as chance } from "./chance.ts";
import { scene as choresAtOnce } from "./chores-at-once.ts";
import { scene as compactionAndWatches } from "./compaction-and-watches.ts";
import { scene as deathAtACall } from "./death-at-a-call.ts";
import { scene as deathOfTheElected } from "./death-of-the-elected.ts";
import { scene as deposedLeader } from "./deposed-leader.ts";
import { scene as killedThenPowerCut } from "./killed-then-power-cut.ts";
import { scene as membersComeAndGo } from "./members-come-and-go.ts";
import { scene as powerCut } from "./power-cut.ts";
import { scene as rollingVersions } from "./rolling-versions.ts";
import { scene as snapshotThenDeath } from "./snapshot-then-death.ts";
import { scene as usersAndRoles } from "./users-and-roles.ts";
import type { Scene } from "./scene.ts";

const scenes = {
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

/** Each in half of the seeds, so that any few of them meet, and any of them is also missing. */
const choices = (stage: Stage): Host["settings"][] => [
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

export const scene: Scene = {
  about:
    "one of the other scenes with settings that people change: batches, compactions, checks for corruption, a disk for the log, no pre-vote",
  async play(stage) {
    for (const settings of choices(stage)) if (stage.chance(0.5)) Object.assign(stage.world.settings, settings);
    const [name, other] = stage.one(Object.entries(scenes));
    stage.world.note(undefined, `${name} with ${JSON.stringify(stage.world.settings)}`);
    await other.play(stage);
  },
};
