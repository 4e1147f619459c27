import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a compaction at the revision of a deletion forgets the deletion, and watchers from there on never hear of it",
  origin: "https://github.com/etcd-io/etcd/issues/18089",
  edits: [
    {
      file: "core/etcd/mvcc/keys/key-table.ts",
      from: "this.mainAt(entry, first) < at",
      to: "this.mainAt(entry, first) <= at",
    },
  ],
  scene: "compaction-and-watches",
  seeds: 3,
};
