import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a defragmentation replaces a database just received from the leader with its copy of the old one",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/server/requests/maintenance-requests.ts",
      from: "state.withDatabase((backend) => backend.defragment())",
      to: "state.backend.defragment()",
    },
  ],
  scenario: "chores-at-once",
  seeds: 1,
  quickSeed: 3,
};
