import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a heartbeat tells a follower to commit entries that it is not known to have",
  origin: "https://github.com/etcd-io/etcd/issues/3519 shows the symptom",
  edits: [
    {
      file: "core/etcd/raft/heartbeat.ts",
      from: "Math.min(progress.match, raft.log.committed)",
      to: "raft.log.committed",
    },
  ],
  scenario: "chance",
  seeds: 1,
};
