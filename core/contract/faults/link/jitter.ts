import type { LinkFaultEntry } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 3,
  amount: { word: "MS", unit: "milliseconds", one: 1, highest: 600_000, usual: 20, most: 2000, step: 10 },
  usage: "add random latency to each message, up to MS",
  text: (from, to, amount) => `${from} to ${to} has up to ${amount} ms of jitter`,
  apply: (link, amount) => ({ ...link, jitterMs: amount }),
  window: {
    icon: "clock",
    menu: "Jitter...",
    badge: "jitter",
    title: (from, to) => `Add jitter from ${from} to ${to}`,
    mark: (amount) => `+0 to ${amount.toLocaleString("en-US")} ms`,
    label: "Maximum jitter in ms",
    hint: "Delays each message in this direction by a random time up to this limit, so heartbeats arrive at irregular intervals.",
  },
};
