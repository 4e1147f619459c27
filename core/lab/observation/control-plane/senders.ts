/** Finds the programs at the far end of an API server's sockets, from what the hosts saw when they opened them. */
import type { Address } from "../../../base/platform/address-book.ts";
import { type Peer, serverOf, type SocketPeer } from "../../../base/probe/traffic-facts.ts";
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";
import type { SocketOwners } from "../../../hosts/control-plane/socket-owners.ts";

export interface SendingHost {
  readonly name: string;
  readonly apiserverAddress: Address;
  readonly links: { readonly sockets: SocketOwners };
}

/** Load balancers can be chained, and by mistake in a loop. */
const HOPS_MAX = 4;

export class Senders {
  /** by real address: the programs that were seen accepting connections there */
  private readonly listeners = new Map<string, Endpoint>();

  constructor(private readonly hosts: readonly SendingHost[]) {}

  /** The programs that a request passed, from its sender to the API server on `host`. An unknown sender is left out. */
  pathTo(host: string, peer: Peer): Endpoint[] {
    const server: Endpoint = { host, name: "kube-apiserver" };
    return "embedded" in peer ? [{ host, name: peer.embedded }, server] : this.traced(peer, [server]);
  }

  /** The program that should have answered at this real address; undefined if none has ever listened there. */
  listenerAt({ host, port }: Address): Endpoint | undefined {
    const own = this.hosts.find(({ apiserverAddress: at }) => at.host === host && at.port === port);
    return this.listeners.get(`${host}:${port}`) ?? (own && { host: own.name, name: "kube-apiserver" });
  }

  /** @param rest the path from the server of this socket on */
  private traced(peer: SocketPeer, rest: Endpoint[]): Endpoint[] {
    this.listeners.set(serverOf(peer.socket), rest[0]!);
    const [newest] = this.hosts
      .flatMap(({ name: host, links }) => {
        const owner = links.sockets.ownerOf(peer);
        return owner === undefined ? [] : [{ ...owner, host }];
      })
      .sort((a, b) => b.openedAt - a.openedAt);
    if (newest !== undefined) {
      const path = [{ host: newest.host, name: newest.name }, ...rest];
      return newest.relayed === undefined || path.length > HOPS_MAX ? path : this.traced(newest.relayed, path);
    }
    const parents = this.hosts.filter(({ links }) => links.sockets.hadChild(peer));
    return parents.length > 1 ? rest : [{ host: parents[0]?.name ?? "", name: "client" }, ...rest];
  }
}
