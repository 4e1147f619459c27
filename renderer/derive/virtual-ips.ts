/** The secondary addresses of a lab's hosts, by address. */
import type { LabState } from "../../core/contract/state.ts";

export interface VirtualIp {
  readonly address: string;
  readonly owners: readonly string[];
}

export function virtualIpsOf({ members }: LabState): VirtualIp[] {
  return [...new Set(members.flatMap(({ addresses = [] }) => addresses))].sort().map((address) => ({
    address,
    owners: members.flatMap(({ host, addresses }) => (addresses?.includes(address) === true ? host : [])),
  }));
}
