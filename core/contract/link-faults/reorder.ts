import { type LinkFaultEntry, percent, share } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 6,
  amount: share,
  usage: "so many are overtaken by the next one",
  text: (from, to, amount) => `${from} to ${to} reorders ${percent(amount)} of its messages`,
  apply: (link, amount) => ({ ...link, reorder: amount }),
  window: {
    icon: "reorder",
    menu: "Reorder...",
    badge: "reorder",
    title: (from, to) => `Reorder messages ${from} to ${to}`,
    label: "Share held back in %",
    hint: "Each message of this direction lets the next one pass with this chance. A follower refuses what does not fit on its log yet; the leader tries again.",
  },
};
