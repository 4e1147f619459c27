/** Regression seeds: each once failed because of a bug that is now fixed. A full test run starts with them. */
export const onceFailed: readonly { readonly scenario: string; readonly seed: number }[] = [
  // a proposal was written twice
  { scenario: "compaction-and-watches", seed: 8 },
  // the hash of the current revision was that of an empty store
  { scenario: "compaction-and-watches", seed: 7 },
  // a single member served a read too early after a restart
  { scenario: "death-at-a-call", seed: 6 },
  // a database was built on a commit that a power loss reverted
  { scenario: "users-and-roles", seed: 2_612_261_455 },
  // a member acknowledged entries that its killed process had not synced
  { scenario: "killed-then-power-cut", seed: 4 },
  // a member's own snapshot was recorded after the leader's, and the member could not start again
  { scenario: "chance", seed: 1_229_102_910 },
  // a defragmentation replaced a received database, and the member continued with the old keys
  { scenario: "chores-at-once", seed: 16 },
  // a member that started during a compaction reset a key's version
  { scenario: "other-settings", seed: 62 },
  // the only snapshot recorded in the WAL was purged, and the member could not start again
  { scenario: "purge", seed: 161 },
  // a client that waited for a compaction got an error when a snapshot arrived
  { scenario: "overtaken", seed: 25 },
];
