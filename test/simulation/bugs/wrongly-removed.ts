import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a leader ends because an old process answers at the address of a new member, and refuses what is not for it",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/peer/request-handlers.ts",
      from: '      context.options.log?.("warn", "failed to process Raft message"',
      to: '      if ((error as Error).message.includes("mismatch")) return answer(response, 403, "refused");\n      context.options.log?.("warn", "failed to process Raft message"',
    },
  ],
  scene: "members-come-and-go",
  seeds: 2,
};
