import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a vote is given before it is durable, and given to another one after a power cut",
  origin: "what section 5.2 of the Raft paper forbids",
  edits: [
    {
      file: "core/etcd/wal/wal.ts",
      from: "(entries.length > 0 || (hasState && (state.term !== this.state.term || state.vote !== this.state.vote)))",
      to: "entries.length > 0",
    },
  ],
  scene: "death-of-the-elected",
  seeds: 1,
};
