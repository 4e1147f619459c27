import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a compaction at the revision of a delete drops the delete, so watchers that start there miss it",
  origin: "https://github.com/etcd-io/etcd/issues/18089",
  edits: [
    {
      file: "core/etcd/mvcc/keys/key-table.ts",
      from: "this.mainAt(entry, first) < at",
      to: "this.mainAt(entry, first) <= at",
    },
  ],
  scenario: "compaction-and-watches",
  seeds: 3,
};
