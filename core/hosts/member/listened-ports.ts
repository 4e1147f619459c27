/** On which ports an etcd listens: by them the host's member is told from another etcd beside it, such as one for events or for a look into a snapshot. */
import type { HostAddress } from "../addresses.ts";

type OwnPorts = Pick<HostAddress, "clientPort" | "peerPort">;

/** Those for clients first. @param settings flags by name */
export function listenedPorts(settings: ReadonlyMap<string, string>, own: OwnPorts): number[] {
  const of = (flag: string, usual: number): number[] => {
    const urls = settings.get(flag);
    return urls === undefined ? [usual] : [...urls.matchAll(/:(\d+)\/?\s*(?:,|$)/g)].map((found) => Number(found[1]));
  };
  return [...new Set([...of("listen-client-urls", own.clientPort), ...of("listen-peer-urls", own.peerPort)])];
}

/** One of them is where the lab, or the other members, look for this host's. */
export function areMembers(ports: readonly number[], own: OwnPorts): boolean {
  return ports.includes(own.clientPort) || ports.includes(own.peerPort);
}
