import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a member takes keys and users from a received snapshot, but keeps its own alarms",
  origin: "forbidden by section 7 of the Raft paper",
  edits: [{ file: "core/etcd/server/storage/member-state.ts", from: "this.alarms.restore(backend);", to: "" }],
  scenario: "long-away",
  seeds: 1,
};
