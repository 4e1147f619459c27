import type { FileFaultEntry } from "./entry.ts";

export const fault: FileFaultEntry = {
  at: 9,
  does: "damage",
  part: "kube-apiserver",
  verb: "expire-apiserver",
  usage: "expire the serving certificate of A's API server",
  hard: true,
  ofDisk: false,
  window: {
    icon: "certificate",
    menu: "Expire API server's certificate",
    title: (host) => `Expire the API server certificate of ${host}`,
    badge: "expired",
  },
};
