import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "the commit index after a received snapshot is not synced, so a follower that then loses power has a database ahead of its WAL",
  origin: "https://github.com/etcd-io/etcd/issues/10219, and Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/server/consensus/raft-loop.ts",
      from: "await this.save(message, true);",
      to: "await this.save(message);",
    },
  ],
  scenario: "snapshot-then-death",
  seeds: 5,
};
