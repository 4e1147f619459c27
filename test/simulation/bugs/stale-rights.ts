import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "what a user may do is remembered beyond a received snapshot that says otherwise",
  origin: "https://github.com/etcd-io/etcd/issues/13883",
  edits: [
    {
      file: "core/etcd/auth/auth-store.ts",
      from: "    this.merged.clear();\n    this.at = readRevision(this.backend);",
      to: "    this.at = readRevision(this.backend);",
    },
  ],
  scene: "users-and-roles",
  seeds: 1,
};
