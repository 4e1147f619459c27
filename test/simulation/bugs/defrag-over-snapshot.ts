import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a defragmentation puts its copy of the old database in place of the one that has just come from the leader",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/server/requests/maintenance-requests.ts",
      from: "state.withDatabase((backend) => backend.defragment())",
      to: "state.backend.defragment()",
    },
  ],
  scene: "chores-at-once",
  seeds: 1,
};
