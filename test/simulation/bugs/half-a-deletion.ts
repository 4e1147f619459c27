import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "the database is committed in the middle of a large deletion, so that a restarted member has a part of it and does it again",
  origin: "https://github.com/etcd-io/etcd/issues/13766 is of the same kind",
  edits: [
    {
      file: "core/etcd/server/consensus/apply-loop.ts",
      from: "this.parts.keepTogether(applied);",
      to: "void applied;",
    },
  ],
  scene: "large-requests",
  seeds: 21,
};
