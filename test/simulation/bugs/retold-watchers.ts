import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "watchers receive duplicate events when a snapshot replaces the member's store",
  origin: "https://github.com/etcd-io/etcd/issues/15271",
  edits: [
    {
      file: "core/etcd/mvcc/watch-hub.ts",
      from: "Math.max(watcher.minRevision, seen + 1)",
      to: "Math.min(watcher.minRevision, seen)",
    },
  ],
  scenario: "snapshot-then-death",
  seeds: 31,
};
