import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a leader answers reads without asking whether it still is one",
  origin: "https://aphyr.com/posts/316-__call-me-maybe-etcd-and-consul",
  edits: [
    {
      file: "core/etcd/raft/read-index.ts",
      from: 'raft.tracker.isSingleton || raft.readOnlyOption === "lease-based"',
      to: "raft.term > 0",
    },
  ],
  scene: "deposed-leader",
  seeds: 42,
};
