/** Seeds that have failed once, each for a fault that has been mended: played first in every whole test run. */
export const onceFailed: readonly { readonly scene: string; readonly seed: number }[] = [
  // a proposal was written twice
  { scene: "compaction-and-watches", seed: 8 },
  // the hash of now was that of nothing
  { scene: "compaction-and-watches", seed: 7 },
  // a read after a lone member's restart was too early
  { scene: "death-at-a-call", seed: 6 },
  // a database was built upon a commit that a power cut took back
  { scene: "users-and-roles", seed: 2_612_261_455 },
  // entries were acknowledged that a killed member had not synced
  { scene: "killed-then-power-cut", seed: 4 },
  // a member's own snapshot was recorded behind the leader's, and it never started again
  { scene: "chance", seed: 1_229_102_910 },
  // a defragmentation took the place of a received database, and the member went on with the old keys
  { scene: "chores-at-once", seed: 16 },
  // a member that started in the midst of a compaction counted a key's versions anew
  { scene: "other-settings", seed: 62 },
  // the only snapshot that the log knew was purged, and its member never started again
  { scene: "purge", seed: 161 },
  // who waited for a compaction got an error when a snapshot came
  { scene: "overtaken", seed: 25 },
];
