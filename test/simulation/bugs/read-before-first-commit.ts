import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a new leader answers reads before it has committed anything, when it cannot know what its predecessor did",
  origin: "https://github.com/etcd-io/etcd/issues/7331",
  edits: [
    {
      file: "core/etcd/raft/read-index.ts",
      from: "if (raft.hasCommittedInTerm()) startRead",
      to: "if (raft.term > 0) startRead",
    },
  ],
  scene: "deposed-leader",
  seeds: 4,
};
