import type { Bug } from "./bug.ts";

export const bug: Omit<Bug, "name"> = {
  about: "leases end by the time of day, which somebody may set",
  origin: "https://github.com/etcd-io/etcd/issues/6700",
  edits: [
    {
      file: "core/etcd/lease/lessor.ts",
      from: "return this.options.clock.monotonic();",
      to: "return this.options.clock.now();",
    },
  ],
  scene: "chance",
  seeds: 11,
};
