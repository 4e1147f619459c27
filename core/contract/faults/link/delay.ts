import type { LinkFaultEntry } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 2,
  amount: { word: "MS", unit: "milliseconds", one: 1, highest: 600_000, usual: 40, most: 5000, step: 10 },
  usage: "add latency between A and B",
  text: (from, to, amount) => `${from} to ${to} has ${amount} ms of added latency`,
  // in addition to the latency that slow motion adds
  apply: (link, amount) => ({ ...link, delayMs: link.delayMs + amount }),
  window: {
    icon: "clock",
    menu: "Add latency...",
    badge: "latency",
    title: (from, to) => `Add latency from ${from} to ${to}`,
    mark: (amount) => `+${amount.toLocaleString("en-US")} ms`,
    label: "Latency in ms",
    hint: "Delays every message in this direction. A sudden rise by more than the election timeout can cause an election.",
  },
};
