import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a single voter serves reads before the first commit of its term, and misses writes that it had acknowledged",
  origin: "etcd's Raft library, and Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/raft/read-index.ts",
      from: "if (raft.hasCommittedInTerm()) startRead",
      to: "if (raft.tracker.isSingleton || raft.hasCommittedInTerm()) startRead",
    },
  ],
  scenario: "death-at-a-call",
  seeds: 57,
};
