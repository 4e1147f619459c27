import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a member acknowledges entries that its killed predecessor had written and not synced",
  origin: "Quorum Lab itself",
  edits: [{ file: "core/etcd/wal/wal.ts", from: "await this.syncWhatWasFound();", to: "" }],
  scene: "killed-then-power-cut",
  seeds: 2,
};
