import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about:
    "the database commits in the middle of a large delete, so a restarted member has part of it and applies it again",
  origin: "https://github.com/etcd-io/etcd/issues/13766 is similar",
  edits: [
    {
      file: "core/etcd/server/consensus/apply-loop.ts",
      from: "this.parts.keepTogether(applied);",
      to: "void applied;",
    },
  ],
  scenario: "large-requests",
  seeds: 21,
};
