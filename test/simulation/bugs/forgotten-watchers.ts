import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "watchers of a member whose store was replaced by a snapshot are not told what lies between",
  origin: "https://github.com/etcd-io/etcd/issues/8411",
  edits: [
    {
      file: "core/etcd/mvcc/watch-hub.ts",
      from: "    for (const watcher of [...this.synced]) {\n      this.synced.remove(watcher);\n      watcher.minRevision = Math.max(watcher.minRevision, seen + 1);",
      to: "    for (const watcher of [...this.synced].slice(0, Math.min(0, seen))) {",
    },
  ],
  scene: "snapshot-then-death",
  seeds: 3,
};
