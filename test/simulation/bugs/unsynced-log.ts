import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "entries are acknowledged before they are durable",
  origin: "etcd does this deliberately with --unsafe-no-fsync",
  edits: [
    {
      file: "core/etcd/wal/wal.ts",
      from: "    if (this.options.unsafeNoFsync) return;\n    const { clock, onSync }",
      to: "    if (batch.lastIndex > 0) return;\n    const { clock, onSync }",
    },
  ],
  scenario: "power-cut",
  seeds: 1,
  // with seed 1, a follower that lost its WAL rejects the leader's appends for half a minute
  quickSeed: 2,
};
