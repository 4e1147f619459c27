import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "entries are acknowledged before they are durable",
  origin: "etcd does it on purpose with --unsafe-no-fsync",
  edits: [
    {
      file: "core/etcd/wal/wal.ts",
      from: "    if (this.options.unsafeNoFsync) return;\n    const { clock, onSync }",
      to: "    if (batch.lastIndex > 0) return;\n    const { clock, onSync }",
    },
  ],
  scene: "power-cut",
  seeds: 1,
  // in the first a follower that lost its log refuses the leader's appends for half a minute
  quickSeed: 2,
};
