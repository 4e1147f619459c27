import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "a member builds on an unsynced database commit of its killed process; a power loss reverts it and leaves a mix of two states",
  origin: "Quorum Lab itself",
  edits: [{ file: "core/etcd/bbolt/database.ts", from: "if (!readOnly) await file.datasync();", to: "" }],
  scenario: "killed-then-power-cut",
  seeds: 17,
};
