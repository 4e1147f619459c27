import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a member votes for two candidates in the same term",
  origin: "https://github.com/camunda/camunda/issues/5356",
  edits: [
    {
      file: "core/etcd/raft/election.ts",
      from: "(raft.vote === NONE && raft.lead === NONE)",
      to: "raft.lead === NONE",
    },
  ],
  scenario: "death-of-the-elected",
  seeds: 3,
};
