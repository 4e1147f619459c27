import type { FileFaultEntry } from "./entry.ts";

export const fault: FileFaultEntry = {
  at: 9,
  does: "damage",
  part: "kube-apiserver",
  verb: "expire-apiserver",
  usage: "the certificate that A's API server shows",
  hard: true,
  ofDisk: false,
  window: {
    icon: "certificate",
    menu: "Expire API server's certificate",
    title: (host) => `Let the certificate of ${host}'s API server expire`,
    badge: "expired",
  },
};
