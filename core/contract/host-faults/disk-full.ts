import type { DiskFaultEntry } from "./entry.ts";

export const fault: DiskFaultEntry = {
  at: 3,
  does: "disk",
  verb: "full-disk",
  usage: "no write of A finds space",
  hard: true,
  ofDisk: true,
  text: (host) => `the disk of ${host} is full`,
  apply: (disk) => ({ ...disk, full: true }),
  window: { icon: "disk", menu: "Full disk", title: (host) => `Fill the disk of ${host}`, badge: "disk full" },
};
