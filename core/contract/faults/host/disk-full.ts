import type { DiskFaultEntry } from "./entry.ts";

export const fault: DiskFaultEntry = {
  at: 3,
  does: "disk",
  verb: "full-disk",
  usage: "fill A's disk, so that every write fails",
  hard: true,
  ofDisk: true,
  text: (host) => `the disk of ${host} is full`,
  apply: (disk) => ({ ...disk, full: true }),
  window: { icon: "disk", menu: "Full disk", title: (host) => `Fill the disk of ${host}`, badge: "disk full" },
};
