import type { LinkFaultEntry } from "./entry.ts";

export const fault: LinkFaultEntry = {
  at: 7,
  amount: {
    word: "BYTES",
    unit: "bytes per second",
    one: 1,
    highest: 1e12,
    usual: 65_536,
    most: 1_048_576,
    step: 1024,
  },
  usage: "limit the bandwidth between A and B, in bytes per second",
  text: (from, to, amount) => `${from} to ${to} is limited to ${amount} bytes per second`,
  apply: (link, amount) => ({ ...link, bandwidth: amount }),
  window: {
    icon: "narrow",
    menu: "Limit bandwidth...",
    badge: "limited",
    title: (from, to) => `Limit bandwidth from ${from} to ${to}`,
    label: "Bytes per second",
    hint: "Limits the bandwidth in this direction. Snapshots and large values take longer. A heartbeat waits behind at most 64 KiB of them.",
  },
};
