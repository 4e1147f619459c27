import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "a compaction deletes tombstones last: a member that starts in its midst counts the versions of a key anew, and differs for ever",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/mvcc/compactor.ts",
      from: "merged(unpack(this.packed, false), merged(unpack(this.tombstones, true), spelled.values()))",
      to: "[...unpack(this.packed, false), ...unpack(this.tombstones, true), ...spelled].values()",
    },
    {
      file: "core/etcd/mvcc/restore-keyspace.ts",
      from: "if (dead && main < unfinishedCompaction &&",
      to: "if (false &&",
    },
  ],
  scene: "other-settings",
  seeds: 38,
};
