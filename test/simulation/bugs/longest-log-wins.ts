import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "candidates are compared only by the length of their logs",
  origin: "forbidden by section 5.4.1 of the Raft paper",
  edits: [
    {
      file: "core/etcd/raft/log.ts",
      from: "return term > own.term || (term === own.term && index >= own.index);",
      to: "return term > 0 && index >= own.index;",
    },
  ],
  scenario: "deposed-leader",
  seeds: 7,
};
