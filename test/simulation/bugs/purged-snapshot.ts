import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "the last snapshot recorded in the WAL is purged in favor of a newer one that is not recorded yet",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/server/storage/snapshots.ts",
      from: "snapshotter.purge(maxSnapshots, this.diskIndex)",
      to: "snapshotter.purge(maxSnapshots, Infinity)",
    },
  ],
  scenario: "purge",
  seeds: 161,
};
