import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: 'the fault "double messages" doubles proposals too, which no connection does',
  origin: "Quorum Lab itself",
  edits: [{ file: "core/etcd/peer/link-faults.ts", from: "!once && fault.duplicate > 0", to: "fault.duplicate > 0" }],
  scene: "chance",
  seeds: 6,
};
