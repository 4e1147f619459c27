import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "after a compaction at revision 0, the hash of the current revision is always that of the empty store",
  origin: "etcd, and Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/mvcc/store.ts",
      from: "    if (revision === 0) return this.hashAt(this.current, this.compacted);\n",
      to: "",
    },
  ],
  scenario: "compaction-and-watches",
  seeds: 20,
};
