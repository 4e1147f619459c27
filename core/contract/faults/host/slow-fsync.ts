import type { DiskFaultEntry } from "./entry.ts";

export const fault: DiskFaultEntry = {
  at: 1,
  does: "disk",
  verb: "slow-disk",
  words: "MS",
  usage: "add latency to every fsync on A",
  hard: false,
  ofDisk: true,
  amount: {
    word: "MS",
    unit: "milliseconds",
    one: 1,
    highest: 600_000,
    usual: 50,
    most: 2000,
    step: 10,
    label: "Added fsync latency in ms",
    hint: "A WAL append is durable only after its fsync. A slow follower lags; a slow leader slows every write.",
  },
  text: (host, amount) => `every fsync on ${host} takes ${amount} ms longer`,
  apply: (disk, amount) => ({ ...disk, fsyncDelayMs: amount }),
  window: {
    icon: "disk",
    menu: "Slow disk...",
    title: (host) => `Slow the disk of ${host}`,
    badge: "slow disk",
    separated: true,
  },
};
