import type { LinkFaultEntry } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 2,
  amount: { word: "MS", unit: "milliseconds", one: 1, highest: 600_000, usual: 40, most: 5000, step: 10 },
  usage: "messages between A and B take longer",
  text: (from, to, amount) => `${from} to ${to} is ${amount} ms slower`,
  // beside what slow motion adds
  apply: (link, amount) => ({ ...link, delayMs: link.delayMs + amount }),
  window: {
    icon: "clock",
    menu: "Delay...",
    badge: "delay",
    title: (from, to) => `Delay ${from} to ${to}`,
    mark: (amount) => `+${amount.toLocaleString("en-US")} ms`,
    label: "Delay in ms",
    hint: "Each message of this direction waits this long. A delay near the election timeout unseats leaders.",
  },
};
