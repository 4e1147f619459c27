import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a heartbeat tells a follower to commit what it is not known to hold",
  origin: "https://github.com/etcd-io/etcd/issues/3519 shows what it looks like",
  edits: [
    {
      file: "core/etcd/raft/heartbeat.ts",
      from: "Math.min(progress.match, raft.log.committed)",
      to: "raft.log.committed",
    },
  ],
  scene: "chance",
  seeds: 1,
};
