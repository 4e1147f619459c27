import type { DiskFaultEntry } from "./entry.ts";

export const fault: DiskFaultEntry = {
  at: 1,
  does: "disk",
  verb: "slow-disk",
  words: "MS",
  usage: "every fsync of A takes longer",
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
    label: "Added to each fsync, in ms",
    hint: "An append counts only after its fsync. A slow follower lags; a slow leader slows every write.",
  },
  text: (host, amount) => `every fsync of ${host} takes ${amount} ms longer`,
  apply: (disk, amount) => ({ ...disk, fsyncDelayMs: amount }),
  window: {
    icon: "disk",
    menu: "Slow disk...",
    title: (host) => `Slow the disk of ${host}`,
    badge: "slow disk",
    separated: true,
  },
};
