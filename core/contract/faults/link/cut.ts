import type { LinkFaultEntry } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 1,
  usage: "block all traffic between A and B",
  text: (from, to) => `${from} to ${to} is cut`,
  apply: (link) => ({ ...link, cut: true }),
  window: { icon: "cut", menu: "Cut", badge: "cut", title: (from, to) => `Cut ${from} to ${to}` },
};
