import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "injected message duplication also duplicates proposals, which no real connection does",
  origin: "Quorum Lab itself",
  edits: [
    { file: "core/etcd/peer/link-faults.ts", from: "!handling.once && fault.duplicate > 0", to: "fault.duplicate > 0" },
  ],
  scenario: "chance",
  seeds: 6,
};
