import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a change of rights is not counted in the index of the database, so that a restarted member applies it again",
  origin: "https://github.com/etcd-io/etcd/issues/11651",
  edits: [
    {
      file: "core/etcd/server/consensus/apply-loop.ts",
      from: "    if (fresh) consistentIndex.advance(entry.index, entry.term);",
      to: "    const uncounted = entry.type === EntryType.EntryNormal && entry.data !== undefined && decodeRequest(entry.data)?.authRoleGrantPermission !== undefined;\n    if (fresh && !uncounted) consistentIndex.advance(entry.index, entry.term);",
    },
  ],
  scene: "users-and-roles",
  seeds: 5,
};
