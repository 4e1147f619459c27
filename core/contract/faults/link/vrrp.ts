import type { LinkFaultEntry } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 9,
  usage: "drop keepalived's advertisements between A and B",
  text: (from, to) => `${from} to ${to} drops VRRP advertisements`,
  // etcd's messages still pass
  apply: (link) => link,
  window: {
    icon: "loss",
    menu: "Drop VRRP",
    badge: "no VRRP",
    title: (from, to) => `Drop VRRP advertisements from ${from} to ${to}`,
  },
};
