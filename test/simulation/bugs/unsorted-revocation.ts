import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "the keys of a revoked lease are deleted in an order that differs between members",
  origin: "https://github.com/etcd-io/etcd/issues/6558",
  edits: [
    {
      file: "core/etcd/lease/lessor.ts",
      from: "const keys = [...lease.keys].sort();",
      to: "const keys = [...lease.keys];",
    },
  ],
  scenario: "chance",
  seeds: 6,
};
