/** The Leases that the picture shows, and their countdowns. Pure. */
import type { LeaseView } from "../../../core/contract/control-plane/state.ts";
import type { Endpoint } from "../../../core/contract/control-plane/endpoint.ts";
import { isSame } from "./topology.ts";

const NODE_LEASES = "kube-node-lease";

export const isElection = ({ namespace }: LeaseView): boolean => namespace !== NODE_LEASES;

/** The Lease that names this program as its holder, even if it has expired. */
export function leaseOf(leases: readonly LeaseView[], endpoint: Endpoint): LeaseView | undefined {
  return leases.find(({ holder, holderAt }) => holder !== "" && isSame(holderAt, endpoint));
}

/** The time until the Lease expires; 0 if it has. A host's clock may be ahead, so it is at most the duration. */
export function remainingMs({ renewedAt, durationMs }: LeaseView, now: number): number {
  return Math.max(0, Math.min(durationMs, renewedAt + durationMs - now));
}
