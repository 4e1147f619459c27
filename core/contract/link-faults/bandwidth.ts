import type { LinkFaultEntry } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 7,
  amount: { word: "BYTES", unit: "bytes a second", one: 1, highest: 1e12, usual: 65_536, most: 1_048_576, step: 1024 },
  usage: "bytes a second between A and B",
  text: (from, to, amount) => `${from} to ${to} carries ${amount} bytes a second`,
  apply: (link, amount) => ({ ...link, bandwidth: amount }),
  window: {
    icon: "narrow",
    menu: "Narrow...",
    badge: "narrow",
    title: (from, to) => `Narrow ${from} to ${to}`,
    label: "Bytes a second",
    hint: "This direction carries no more than this. Snapshots and large values take long; heartbeats queue behind them.",
  },
};
