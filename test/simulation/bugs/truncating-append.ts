import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a late append cuts off what came after it, though nothing contradicts it",
  origin: "what section 5.3 of the Raft paper forbids",
  edits: [
    {
      file: "core/etcd/raft/log.ts",
      from: "      if (own === term) continue;\n",
      to: "      if (own === term && index <= this.committed) continue;\n",
    },
  ],
  scene: "chance",
  seeds: 8,
};
