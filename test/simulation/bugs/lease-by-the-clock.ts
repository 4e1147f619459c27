import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "leases expire by the wall clock, which can jump",
  origin: "https://github.com/etcd-io/etcd/issues/6700",
  edits: [
    {
      file: "core/etcd/lease/lessor.ts",
      from: "return this.options.clock.monotonic();",
      to: "return this.options.clock.now();",
    },
  ],
  scenario: "chance",
  seeds: 11,
};
