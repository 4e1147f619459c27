import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a member acknowledges entries that its killed process had written but not synced",
  origin: "Quorum Lab itself",
  edits: [{ file: "core/etcd/wal/wal.ts", from: "await this.syncWhatWasFound();", to: "" }],
  scenario: "killed-then-power-cut",
  seeds: 2,
  quickSeed: 5,
};
