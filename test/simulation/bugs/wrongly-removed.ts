import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "a leader exits because an old process at a new member's address rejects its messages",
  origin: "Quorum Lab itself",
  edits: [
    {
      file: "core/etcd/peer/request-handlers.ts",
      from: '      context.options.log?.("warn", "failed to process Raft message"',
      to: '      if ((error as Error).message.includes("mismatch")) return answer(response, 403, "refused");\n      context.options.log?.("warn", "failed to process Raft message"',
    },
  ],
  scenario: "members-come-and-go",
  seeds: 2,
  quickSeed: 6,
};
