import type { FileFaultEntry } from "./entry.ts";

export const fault: FileFaultEntry = {
  at: 8,
  does: "damage",
  verb: "expire-certificate",
  usage: "expire A's etcd certificates (labs with TLS)",
  hard: true,
  ofDisk: false,
  window: {
    icon: "certificate",
    menu: "Expire certificate",
    title: (host) => `Expire the certificate of ${host}`,
    badge: "expired",
  },
};
