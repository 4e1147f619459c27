import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "candidates are compared by the length of their logs alone",
  origin: "what section 5.4.1 of the Raft paper forbids",
  edits: [
    {
      file: "core/etcd/raft/log.ts",
      from: "return term > own.term || (term === own.term && index >= own.index);",
      to: "return term > 0 && index >= own.index;",
    },
  ],
  scene: "deposed-leader",
  seeds: 7,
};
