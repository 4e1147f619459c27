import type { LinkFaultEntry } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 3,
  amount: { word: "MS", unit: "milliseconds", one: 1, highest: 600_000, usual: 20, most: 2000, step: 10 },
  usage: "each message takes longer by another time, up to this",
  text: (from, to, amount) => `${from} to ${to} is up to ${amount} ms slower, by chance`,
  apply: (link, amount) => ({ ...link, jitterMs: amount }),
  window: {
    icon: "clock",
    menu: "Jitter...",
    badge: "jitter",
    title: (from, to) => `Delay ${from} to ${to} by chance`,
    mark: (amount) => `+0 to ${amount.toLocaleString("en-US")} ms`,
    label: "Longest delay in ms",
    hint: "Each message of this direction waits for another time, from none to this. Some heartbeats come late and the next ones early.",
  },
};
