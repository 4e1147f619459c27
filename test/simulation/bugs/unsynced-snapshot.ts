import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "the commit index behind a received snapshot is not synced: a follower that dies then has a database ahead of its log",
  origin: "https://github.com/etcd-io/etcd/issues/10219, and Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/server/consensus/raft-loop.ts",
      from: "await this.save(message, true);",
      to: "await this.save(message);",
    },
  ],
  scene: "snapshot-then-death",
  seeds: 5,
};
