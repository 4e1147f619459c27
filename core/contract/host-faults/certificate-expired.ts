import type { FileFaultEntry } from "./entry.ts";

export const fault: FileFaultEntry = {
  at: 8,
  does: "damage",
  verb: "expire-certificate",
  usage: "A's certificates, in a lab with TLS",
  hard: true,
  ofDisk: false,
  window: {
    icon: "certificate",
    menu: "Expire certificate",
    title: (host) => `Let the certificate of ${host} expire`,
    badge: "expired",
  },
};
