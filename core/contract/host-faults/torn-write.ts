import type { FileFaultEntry } from "./entry.ts";

export const fault: FileFaultEntry = {
  at: 5,
  does: "damage",
  verb: "torn-write",
  usage: "the last write of A's log, as a crash tears it; A must not run",
  hard: true,
  ofDisk: true,
  window: {
    icon: "torn",
    menu: "Tear the last write",
    title: (host) => `Tear the last write of ${host}'s log`,
    badge: "torn",
  },
};
