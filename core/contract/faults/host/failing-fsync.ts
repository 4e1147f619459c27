import type { DiskFaultEntry } from "./entry.ts";

export const fault: DiskFaultEntry = {
  at: 2,
  does: "disk",
  verb: "failing-disk",
  usage: "make every fsync on A fail",
  hard: true,
  ofDisk: true,
  text: (host) => `every fsync on ${host} fails`,
  kernel: ["I/O error, dev vda, sector 0 op 0x1:(WRITE) flags 0x800 phys_seg 0 prio class 2"],
  apply: (disk) => ({ ...disk, fsyncFails: true }),
  window: { icon: "disk", menu: "Failing disk", title: (host) => `Make fsync fail on ${host}`, badge: "failing disk" },
};
