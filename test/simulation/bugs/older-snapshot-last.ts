import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "a member records its own snapshot after the leader's newer one, so a start from the last record finds a gap in the WAL",
  origin: "Quorum Lab itself",
  edits: [
    { file: "core/etcd/server/storage/snapshots.ts", from: "    if (index <= this.receivedIndex) return;\n", to: "" },
  ],
  scenario: "two-snapshots",
  seeds: 2,
  quickSeed: 3,
};
