/** Leases, used for leader election and node heartbeats. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const coordination = define(
  "coordination",
  `
message Lease ; A lock that expires unless its holder renews it.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec coordination.LeaseSpec ! ; The desired state.

message LeaseSpec ; The specification of a lease.
1 holderIdentity string * ; The identity of the holder.
2 leaseDurationSeconds int32 * ; How long the lease is valid after a renewal.
3 acquireTime MicroTime * ; When the holder acquired the lease.
4 renewTime MicroTime * ; When the holder last renewed the lease.
5 leaseTransitions int32 * ; How many times the holder has changed.
6 strategy string * ; The strategy to use.
7 preferredHolder string *
`,
);

export const apis: readonly Api[] = [
  {
    group: "coordination.k8s.io",
    version: "v1",
    package: "coordination",
    at: 13,
    messages: coordination,
    resources: resourcesOf("coordination.k8s.io", "v1", { Lease: {} }),
  },
];
