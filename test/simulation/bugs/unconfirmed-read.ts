import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a leader serves reads without confirming its leadership",
  origin: "https://aphyr.com/posts/316-__call-me-maybe-etcd-and-consul",
  edits: [
    {
      file: "core/etcd/raft/read-index.ts",
      from: 'raft.tracker.isSingleton || raft.readOnlyOption === "lease-based"',
      to: "raft.term > 0",
    },
  ],
  scenario: "deposed-leader",
  seeds: 42,
};
