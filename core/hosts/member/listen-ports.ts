/**
 * The ports on which an etcd listens. They distinguish the host's member from another etcd on the host, such as one for
 * Kubernetes events or for inspecting a snapshot.
 */
import type { HostAddress } from "../addresses.ts";

type OwnPorts = Pick<HostAddress, "clientPort" | "peerPort">;

/** Client ports come first. @param settings flags by name */
export function listenPorts(settings: ReadonlyMap<string, string>, own: OwnPorts): number[] {
  const of = (flag: string, usual: number): number[] => {
    const urls = settings.get(flag);
    return urls === undefined ? [usual] : [...urls.matchAll(/:(\d+)\/?\s*(?:,|$)/g)].map((found) => Number(found[1]));
  };
  return [...new Set([...of("listen-client-urls", own.clientPort), ...of("listen-peer-urls", own.peerPort)])];
}

/** Whether the ports include one at which the lab or the other members expect this host's member. */
export function includesMemberPort(ports: readonly number[], own: OwnPorts): boolean {
  return ports.includes(own.clientPort) || ports.includes(own.peerPort);
}
