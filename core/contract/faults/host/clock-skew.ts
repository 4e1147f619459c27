import type { DialogFaultEntry } from "./entry.ts";

export const fault: DialogFaultEntry = {
  at: 7,
  does: "skew",
  verb: "skew-clock",
  words: "SECONDS",
  usage: "set A's clock ahead (negative: behind; 0: reset)",
  hard: false,
  ofDisk: false,
  window: {
    icon: "clock",
    menu: "Skew clock...",
    title: (host) => `Skew the clock of ${host}`,
    badge: "clock",
    separated: true,
  },
};
