import type { FileFaultEntry } from "./entry.ts";

export const fault: FileFaultEntry = {
  at: 5,
  does: "damage",
  verb: "torn-write",
  usage: "tear A's last WAL write, as a crash would; etcd must be stopped",
  hard: true,
  ofDisk: true,
  window: {
    icon: "torn",
    menu: "Tear the last write",
    title: (host) => `Tear the last WAL write of ${host}`,
    badge: "torn",
  },
};
