import type { FileFaultEntry } from "./entry.ts";

export const fault: FileFaultEntry = {
  at: 6,
  does: "damage",
  verb: "delete-data",
  usage: "the data-dir of A",
  hard: true,
  ofDisk: true,
  window: {
    icon: "trash",
    menu: "Delete data",
    title: (host) => `Delete the data-dir of ${host}`,
    badge: "deleted",
    tone: "bad",
  },
};
