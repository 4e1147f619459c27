import { type LinkFaultEntry, percent, probability } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 5,
  amount: probability,
  usage: "duplicate this percentage of messages",
  text: (from, to, amount) => `${from} to ${to} duplicates ${percent(amount)} of its messages`,
  apply: (link, amount) => ({ ...link, duplicate: amount }),
  window: {
    icon: "copy",
    menu: "Duplicate...",
    badge: "duplicate",
    title: (from, to) => `Duplicate messages from ${from} to ${to}`,
    label: "Duplicated messages in %",
    hint: "Delivers each message in this direction twice with this probability. Raft tolerates duplicates, so nothing changes.",
  },
};
