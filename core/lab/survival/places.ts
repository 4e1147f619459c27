/** Finds the host and the port that an address means to a program on a lab's host. */
import type { Address } from "../../base/platform/address-book.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import type { Target } from "./layout.ts";

export const portsOf = (host: SimulatedHost): number[] => host.processes().flatMap(({ ports }) => ports ?? []);

export function targetAt(hosts: readonly SimulatedHost[], from: SimulatedHost, address: Address): Target {
  const real = from.addressBook.resolve(address);
  const named = from.addressBook.resolve({ host: address.host, port: 0 }).host;
  if (from.addressBook.router?.isSecondary(named) === true) return { host: named, port: address.port };
  // If the system has only one loopback address, the hosts may share it, and their ports tell them apart.
  const candidates = hosts.filter((host) => host.address === named);
  for (const host of candidates) {
    const { clientPort, peerPort, apiserverPort } = host.memberPlan.own;
    const port = [clientPort, peerPort, apiserverPort, ...portsOf(host)].find(
      (one) => host.addressBook.resolve({ host: host.address, port: one }).port === real.port,
    );
    if (port !== undefined) return { host: host.name, port };
  }
  return candidates.length === 1 ? { host: candidates[0]!.name, port: address.port } : null;
}

/** @param url etcd's endpoints may lack the scheme */
export function targetOf(hosts: readonly SimulatedHost[], from: SimulatedHost, url: string): Target {
  const parsed = URL.parse(url.includes("://") ? url : `http://${url}`);
  if (parsed === null || parsed.hostname === "") return null;
  const port = Number(parsed.port || (parsed.protocol === "https:" ? 443 : 80));
  return targetAt(hosts, from, { host: parsed.hostname, port });
}
