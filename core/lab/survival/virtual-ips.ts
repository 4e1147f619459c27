/** Reads the secondary addresses of a running lab, and predicts their owners after a loss. */
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { isPaused } from "../faults/component-faults.ts";
import { hasLink, type VirtualIp } from "./layout.ts";
import type { Loss } from "./predict-etcd.ts";

export function readVirtualIps(hosts: readonly SimulatedHost[]): VirtualIp[] {
  const routers = hosts
    .filter((host) => !isPaused(host.processOf("keepalived")))
    .flatMap(({ name, network }) => [...network.routers].map((router) => ({ host: name, router })));
  const addresses = new Set([
    ...hosts.flatMap(({ network }) => network.addresses.map(({ address }) => address)),
    ...routers.flatMap(({ router }) => router.addresses),
  ]);
  return [...addresses].map((address) => ({
    address,
    owners: hosts.flatMap(({ name, network }) => (network.has(address) ? name : [])),
    backups: routers
      .filter(({ router }) => router.state === "BACKUP" && router.addresses.includes(address))
      .map(({ host, router }) => ({ host, priority: router.priority })),
  }));
}

/** @returns the hosts that `from` may reach at the address; several if that depends on timing */
export function predictOwners({ owners, backups }: VirtualIp, from: string, { layout, lost }: Loss): string[] {
  const remaining = owners.filter((host) => !lost.has(host));
  const isReachable = (host: string): boolean => !lost.has(host) && !hasLink(layout.cuts, from, host);
  if (remaining.includes(from)) return [from];
  if (remaining.some(isReachable)) return remaining.filter(isReachable);
  // A backup takes over only when it hears no owner.
  const candidates = backups.filter(
    ({ host }) => isReachable(host) && remaining.every((owner) => hasLink(layout.cuts, host, owner)),
  );
  const highest = Math.max(...candidates.map(({ priority }) => priority));
  return candidates.flatMap(({ host, priority }) => (priority === highest ? host : []));
}
