import { type LinkFaultEntry, percent, probability } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 6,
  amount: probability,
  usage: "deliver this percentage of messages out of order",
  text: (from, to, amount) => `${from} to ${to} reorders ${percent(amount)} of its messages`,
  apply: (link, amount) => ({ ...link, reorder: amount }),
  window: {
    icon: "reorder",
    menu: "Reorder...",
    badge: "reorder",
    title: (from, to) => `Reorder messages from ${from} to ${to}`,
    label: "Reordered messages in %",
    hint: "Delivers each message in this direction after the next one with this probability. A follower rejects an append that does not match its Raft log, and the leader retries.",
  },
};
