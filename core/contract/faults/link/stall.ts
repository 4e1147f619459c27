import { STALL_PERIOD_MS } from "../../../base/probe/faults.ts";
import type { LinkFaultEntry } from "./entry.ts";

const EVERY = `every ${STALL_PERIOD_MS / 1000} seconds`;

export const fault: LinkFaultEntry = {
  at: 8,
  amount: { word: "MS", unit: "milliseconds", one: 1, highest: STALL_PERIOD_MS, usual: 2500, most: 5000, step: 100 },
  usage: `hold all messages between A and B for MS, ${EVERY}`,
  text: (from, to, amount) => `${from} to ${to} stalls for ${amount} ms ${EVERY}`,
  apply: (link, amount) => ({ ...link, stallMs: amount }),
  window: {
    icon: "clock",
    menu: "Stall...",
    badge: "stalls",
    title: (from, to) => `Stall messages from ${from} to ${to}`,
    label: "Length of a stall in ms",
    hint: `Holds all messages in this direction for this long, ${EVERY}, as a congested link does. A stall that is longer than the election timeout can cause a leader election.`,
  },
};
