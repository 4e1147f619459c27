import type { DialogFaultEntry } from "./entry.ts";

export const fault: DialogFaultEntry = {
  at: 4,
  does: "flip",
  verb: "flip-bit",
  words: "FILE [--at start|middle|end|BYTE] [--bit N]",
  usage: "flip a bit in a file of A's data directory, such as member/snap/db",
  hard: true,
  ofDisk: true,
  window: {
    icon: "bit",
    menu: "Flip a bit...",
    title: (host) => `Flip a bit in a file on ${host}`,
    badge: "bit",
    separated: true,
  },
};
