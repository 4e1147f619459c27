import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "cached permissions survive a received snapshot that changes them",
  origin: "https://github.com/etcd-io/etcd/issues/13883",
  edits: [
    {
      file: "core/etcd/auth/auth-store.ts",
      from: "    this.merged.clear();\n    this.at = readRevision(this.backend);",
      to: "    this.at = readRevision(this.backend);",
    },
  ],
  scenario: "users-and-roles",
  seeds: 1,
};
