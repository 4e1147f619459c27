import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "appends that were held back behind a received snapshot reach the WAL after later ones",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/server/consensus/raft-loop.ts",
      from: "          await saved;\n",
      to: "          await (saved ?? this.save(message));\n",
    },
    {
      file: "core/etcd/server/consensus/raft-loop.ts",
      from: "        if (message.snapshot !== undefined) this.saveHeld();\n",
      to: "",
    },
  ],
  scenario: "snapshot-under-load",
  seeds: 2,
  quickSeed: 2,
};
