import type { FileFaultEntry } from "./entry.ts";

export const fault: FileFaultEntry = {
  at: 6,
  does: "damage",
  verb: "delete-data",
  usage: "delete A's data directory",
  hard: true,
  ofDisk: true,
  window: {
    icon: "trash",
    menu: "Delete data",
    title: (host) => `Delete the data directory of ${host}`,
    badge: "deleted",
    tone: "bad",
  },
};
