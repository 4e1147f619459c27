import { type LinkFaultEntry, percent, probability } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 4,
  amount: probability,
  usage: "drop this percentage of messages between A and B",
  text: (from, to, amount) => `${from} to ${to} has ${percent(amount)} packet loss`,
  apply: (link, amount) => ({ ...link, loss: amount }),
  window: {
    icon: "loss",
    menu: "Packet loss...",
    badge: "loss",
    title: (from, to) => `Add packet loss from ${from} to ${to}`,
    mark: (amount) => `${Math.round(amount * 100)} % loss`,
    label: "Packet loss in %",
    hint: "Drops each message in this direction with this probability. Raft retransmits, so replication slows down.",
  },
};
