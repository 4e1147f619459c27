import type { AskingFaultEntry } from "./entry.ts";

export const fault: AskingFaultEntry = {
  at: 7,
  does: "skew",
  verb: "skew-clock",
  words: "SECONDS",
  usage: "A's time of day is ahead; below 0 behind, 0 true",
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
