import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "watchers of a member whose store was replaced by a snapshot are told again what they know",
  origin: "https://github.com/etcd-io/etcd/issues/15271",
  edits: [
    {
      file: "core/etcd/mvcc/watch-hub.ts",
      from: "Math.max(watcher.minRevision, seen + 1)",
      to: "Math.min(watcher.minRevision, seen)",
    },
  ],
  scene: "snapshot-then-death",
  seeds: 31,
};
