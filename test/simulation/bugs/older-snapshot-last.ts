import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "a member records a snapshot of its own behind the leader's, which is further: a start from the last record finds a gap in the log",
  origin: "Quorum Lab itself",
  edits: [
    { file: "core/etcd/server/storage/snapshots.ts", from: "    if (index <= this.receivedIndex) return;\n", to: "" },
  ],
  scene: "two-snapshots",
  seeds: 2,
};
