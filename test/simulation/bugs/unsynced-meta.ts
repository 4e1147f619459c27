import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "a member builds on the last commit of its killed predecessor, which a power cut takes back: its database is a mixture of two",
  origin: "Quorum Lab itself",
  edits: [{ file: "core/etcd/bbolt/database.ts", from: "if (!readOnly) await file.datasync();", to: "" }],
  scene: "killed-then-power-cut",
  seeds: 17,
};
