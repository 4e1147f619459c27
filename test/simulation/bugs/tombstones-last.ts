import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "a compaction deletes tombstones last, so a member that restarts during it resets a key's version and diverges permanently",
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
  scenario: "other-settings",
  seeds: 38,
};
