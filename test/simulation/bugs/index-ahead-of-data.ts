import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "the consistent index is saved before the entry's changes",
  origin: "https://github.com/etcd-io/etcd/issues/13766",
  edits: [
    {
      file: "core/etcd/apply/consistent-index.ts",
      from: 'put("meta", indexKey, encodeUint64(this.at))',
      to: 'put("meta", indexKey, encodeUint64(this.at + 1))',
    },
  ],
  scenario: "death-at-a-call",
  seeds: 1,
};
