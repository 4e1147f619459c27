import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "the only voter answers reads before its term's first commit, and has forgotten what it had acknowledged",
  origin: "etcd's raft, and Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/raft/read-index.ts",
      from: "if (raft.hasCommittedInTerm()) startRead",
      to: "if (raft.tracker.isSingleton || raft.hasCommittedInTerm()) startRead",
    },
  ],
  scene: "death-at-a-call",
  seeds: 57,
};
