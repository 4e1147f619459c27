import { type LinkFaultEntry, percent, share } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 4,
  amount: share,
  usage: "so many messages between A and B are lost",
  text: (from, to, amount) => `${from} to ${to} loses ${percent(amount)} of its messages`,
  apply: (link, amount) => ({ ...link, loss: amount }),
  window: {
    icon: "loss",
    menu: "Lose...",
    badge: "loss",
    title: (from, to) => `Lose messages ${from} to ${to}`,
    mark: (amount) => `${Math.round(amount * 100)} % lost`,
    label: "Share lost in %",
    hint: "Each message of this direction is lost with this chance. Raft sends again; appends get slower.",
  },
};
