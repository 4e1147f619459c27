import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a member takes keys and users from a received snapshot, and keeps its own alarms",
  origin: "what section 7 of the Raft paper forbids",
  edits: [{ file: "core/etcd/server/storage/member-state.ts", from: "this.alarms.restore(backend);", to: "" }],
  scene: "long-away",
  seeds: 1,
};
