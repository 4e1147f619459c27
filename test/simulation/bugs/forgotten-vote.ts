import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a vote is granted before it is durable, and granted to another candidate after a power loss",
  origin: "forbidden by section 5.2 of the Raft paper",
  edits: [
    {
      file: "core/etcd/wal/wal.ts",
      from: "(entries.length > 0 || (hasState && (state.term !== this.state.term || state.vote !== this.state.vote)))",
      to: "entries.length > 0",
    },
  ],
  scenario: "death-of-the-elected",
  seeds: 1,
  quickSeed: 5,
};
