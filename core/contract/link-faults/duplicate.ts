import { type LinkFaultEntry, percent, share } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 5,
  amount: share,
  usage: "so many come twice",
  text: (from, to, amount) => `${from} to ${to} doubles ${percent(amount)} of its messages`,
  apply: (link, amount) => ({ ...link, duplicate: amount }),
  window: {
    icon: "copy",
    menu: "Double...",
    badge: "twice",
    title: (from, to) => `Double messages ${from} to ${to}`,
    label: "Share sent twice in %",
    hint: "Each message of this direction comes twice with this chance. Raft takes the second for what it is: nothing changes.",
  },
};
