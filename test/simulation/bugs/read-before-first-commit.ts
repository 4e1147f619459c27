import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a new leader serves reads before it has committed an entry in its term",
  origin: "https://github.com/etcd-io/etcd/issues/7331",
  edits: [
    {
      file: "core/etcd/raft/read-index.ts",
      from: "if (raft.hasCommittedInTerm()) startRead",
      to: "if (raft.term > 0) startRead",
    },
  ],
  scenario: "deposed-leader",
  seeds: 4,
};
