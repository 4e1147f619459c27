import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a permission change does not advance the consistent index, so a restarted member applies it again",
  origin: "https://github.com/etcd-io/etcd/issues/11651",
  edits: [
    {
      file: "core/etcd/server/consensus/apply-loop.ts",
      from: "    if (fresh) consistentIndex.advance(entry.index, entry.term);",
      to: "    const uncounted = entry.type === EntryType.EntryNormal && entry.data !== undefined && decodeRequest(entry.data)?.authRoleGrantPermission !== undefined;\n    if (fresh && !uncounted) consistentIndex.advance(entry.index, entry.term);",
    },
  ],
  scenario: "users-and-roles",
  seeds: 5,
};
