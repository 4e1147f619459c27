import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "watchers miss events when a snapshot replaces the member's store",
  origin: "https://github.com/etcd-io/etcd/issues/8411",
  edits: [
    {
      file: "core/etcd/mvcc/watch-hub.ts",
      from: "    for (const watcher of [...this.synced]) {\n      this.synced.remove(watcher);\n      watcher.minRevision = Math.max(watcher.minRevision, seen + 1);",
      to: "    for (const watcher of [...this.synced].slice(0, Math.min(0, seen))) {",
    },
  ],
  scenario: "snapshot-then-death",
  seeds: 3,
};
