import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "the last snapshot that the log knows is purged for a newer one that it does not know yet",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/server/storage/snapshots.ts",
      from: "snapshotter.purge(maxSnapshots, this.diskIndex)",
      to: "snapshotter.purge(maxSnapshots, Infinity)",
    },
  ],
  scene: "purge",
  seeds: 161,
};
