import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a delayed append truncates later entries although there is no conflict",
  origin: "forbidden by section 5.3 of the Raft paper",
  edits: [
    {
      file: "core/etcd/raft/log.ts",
      from: "      if (own === term) continue;\n",
      to: "      if (own === term && index <= this.committed) continue;\n",
    },
  ],
  scenario: "chance",
  seeds: 8,
};
